"""Ask or report: private messages to the staff of a class, or else to the site's authors."""
