// Reloads a page that asks the visitor to wait. The header `Refresh` does this without JavaScript,
// but not at an address with a fragment, where Chromium only scrolls.

if (location.hash) setTimeout(() => location.reload(), 4000 + Math.random() * 6000);
