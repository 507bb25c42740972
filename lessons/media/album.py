"""The pictures and attachments of one import. They are stored only when all of it has succeeded."""

from typing import TYPE_CHECKING

from lessons.conversion import limits, progress
from lessons.conversion.refusal import Refused

if TYPE_CHECKING:
    from lessons.media.pictures import Crop, Picture


class Album:
    def __init__(self, pictures_max: int) -> None:
        self.pictures_max = pictures_max
        self.pictures: dict[str, Picture] = {}  # by name
        self.attachments: dict[str, bytes] = {}
        self.outcomes: dict[tuple[bytes, Crop], Picture | str] = {}  # or why it was refused

    def add(self, data: bytes, filename: str = "picture", crop: Crop = (0, 0, 0, 0)) -> str:
        """Returns the picture's name. One that occurs again is not decoded or counted again.
        Raises Refused.
        """
        # Most pastes have no picture, and these imports take as long as converting one of them.
        from lessons.media import names, pictures

        if (data, crop) not in self.outcomes:
            if len(self.outcomes) >= self.pictures_max:
                raise Refused(f"Up to {self.pictures_max} pictures are imported at a time.")
            progress.report(f"Converting picture {len(self.outcomes) + 1}")
            try:
                self.outcomes[data, crop] = pictures.encoded(data, crop)
            except Refused as error:
                self.outcomes[data, crop] = str(error)
        made = self.outcomes[data, crop]
        if isinstance(made, str):
            raise Refused(made)
        name = names.name_for(filename, made.data, made.extension)
        self.pictures[name] = made
        return name

    def attach(self, data: bytes, filename: str) -> str:
        """Returns the name of a file that the text links to. Raises Refused."""
        from lessons.media import attachments, names

        extension = filename.rpartition(".")[2].lower()
        if extension not in attachments.ATTACHMENTS:
            return self.add(data, filename)
        if len(data) > limits.FILE_MEGABYTES_MAX * limits.MEGABYTE:
            raise Refused(f"A file may have up to {limits.FILE_MEGABYTES_MAX} MB.")
        attachments.require_known_kind(data, extension)
        name = names.name_for(filename, data, extension)
        self.attachments[name] = data
        return name
