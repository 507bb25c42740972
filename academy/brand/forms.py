from hashlib import sha256

from django import forms

from academy.models import DEFAULT_NAME, Brand
from lessons.conversion import process
from lessons.conversion.refusal import Refused


class BrandForm(forms.Form):
    name = forms.CharField(
        required=False,
        max_length=Brand._meta.get_field("name").max_length,
        help_text=f"A short name fits the header best. Leave it empty for “{DEFAULT_NAME}”.",
    )
    logo = forms.FileField(
        required=False,
        widget=forms.FileInput({"accept": "image/*"}),
        help_text="A PNG, JPEG, WebP or SVG file of up to 25 MB. A transparent logo gets a "
        "background on which it can be seen in both themes.",
    )
    removes_logo = forms.BooleanField(label="Remove the logo", required=False)

    def clean_name(self) -> str:
        return " ".join(self.cleaned_data["name"].split()) or DEFAULT_NAME

    def clean_logo(self) -> bytes:
        from academy.brand.logos import make_logo  # most processes never need Pillow

        file = self.cleaned_data["logo"]
        try:
            return process.run(make_logo, file.read()) if file else b""
        except Refused as refused:
            raise forms.ValidationError(str(refused)) from refused

    def save(self) -> None:
        logo, changes = self.cleaned_data["logo"], {"name": self.cleaned_data["name"]}
        if logo or self.cleaned_data.get("removes_logo"):
            changes |= {"logo": logo, "logo_digest": sha256(logo).hexdigest()[:16] if logo else ""}
        Brand.objects.update_or_create(defaults=changes)
