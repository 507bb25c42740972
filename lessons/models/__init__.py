"""The tables of the course: lessons with their revisions, questions, and readers' progress."""

from lessons.models.course import (
    VECTOR,
    Audience,
    Draft,
    FileFault,
    Lesson,
    LessonRevision,
    LessonShape,
    MediaFile,
    Module,
    OpenEditor,
    Origin,
    SearchEntry,
    sha256_of,
)
from lessons.models.diagrams import Diagram
from lessons.models.questions import OwnConcept, Question, QuestionVersion, Quiz
from lessons.models.reading import GuideDone, LessonPlace, Prediction, SectionRead
from lessons.models.variants import PreparedVariant, VariantStock

__all__ = [
    "VECTOR",
    "Audience",
    "Diagram",
    "Draft",
    "FileFault",
    "GuideDone",
    "Lesson",
    "LessonPlace",
    "LessonRevision",
    "LessonShape",
    "MediaFile",
    "Module",
    "OpenEditor",
    "Origin",
    "OwnConcept",
    "Prediction",
    "PreparedVariant",
    "Question",
    "QuestionVersion",
    "Quiz",
    "SearchEntry",
    "SectionRead",
    "VariantStock",
    "sha256_of",
]
