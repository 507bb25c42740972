"""Packs the exports of a class into the file that must be downloaded before it is deleted."""

from io import BytesIO
from zipfile import ZIP_DEFLATED, ZipFile

from django.contrib.contenttypes.models import ContentType

from academy.audit.models import Entry, record
from academy.classes import roster_views
from academy.classes.models import SchoolClass
from academy.gradebook import export_columns, grid
from academy.tables.downloads import with_commas

EXPORTED = "exported the records"


def export_records(school_class: SchoolClass) -> bytes:
    """Returns a ZIP file, and notes the export in the audit trail."""
    grades = grid.build_grid(school_class)
    tables = {
        "roster.csv": roster_views.build_table(school_class, emails=True),
        "grades.csv": export_columns.build_table(grades),
    }
    if grades.is_final:
        tables["final-grades.csv"] = export_columns.build_final_table(school_class, grades)
    with ZipFile(file := BytesIO(), "w", ZIP_DEFLATED) as archive:
        for name, table in tables.items():
            archive.writestr(name, with_commas(*table))
    record(school_class, EXPORTED)
    return file.getvalue()


def is_exported(school_class: SchoolClass) -> bool:
    """An export from before the class was last archived may be out of date, and does not count."""
    exports = Entry.objects.filter(
        content_type=ContentType.objects.get_for_model(SchoolClass),
        object_id=school_class.pk,
        did=EXPORTED,
    )
    since = school_class.archived_at
    return since is not None and exports.filter(timestamp__gte=since).exists()
