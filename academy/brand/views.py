from django.contrib import admin, messages
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_http_methods, require_safe

from academy.brand.forms import BrandForm
from academy.brand.memory import brand_memory


@require_http_methods(["GET", "HEAD", "POST"])
def edit_brand(request: HttpRequest) -> HttpResponse:
    if not request.user.is_superuser:
        raise PermissionDenied
    brand = brand_memory.reload()
    form = BrandForm(request.POST or None, request.FILES or None, initial={"name": brand.name})
    if not brand.logo_digest:
        del form.fields["removes_logo"]
    if form.is_valid():
        form.save()
        messages.success(request, "Saved. All pages show the change within a few seconds.")
        return redirect("brand")
    context = admin.site.each_context(request) | {"title": "Name and logo", "form": form}
    return render(request, "admin/brand.html", context, status=400 if form.errors else 200)


@require_safe
def show_logo(request: HttpRequest) -> HttpResponse:
    """Another digest comes from an old mail, or from a process that has seen a newer logo."""
    brand, digest = brand_memory.get(), request.GET.get("v")
    if digest != brand.logo_digest:
        brand = brand_memory.reload()
    if not brand.logo_digest:
        raise Http404("The site has no logo.")
    caching = "public, max-age=31536000, immutable" if digest == brand.logo_digest else "no-cache"
    return HttpResponse(brand.logo, content_type="image/png", headers={"Cache-Control": caching})
