"""The subjects of free play: a lab's figures, as the workbench puts them on its stage."""

from collections.abc import Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field, replace
from typing import Any

from labs.engine.errors import DefinitionError
from labs.engine.figures import Control, Figure


@dataclass(frozen=True, slots=True)
class Subject:
    """A figure, adapted for a reader without its lesson. An empty field keeps the figure's."""

    figure: str
    _: KW_ONLY
    title: str = ""
    task: str = ""
    controls: tuple[str | Control, ...] = ()  # a name may be that of another figure's control
    scenario: str = ""
    parameters: dict[str, Any] = field(default_factory=dict)  # added to those of the figure

    def adapt(self, figures: Sequence[Figure]) -> Figure:
        """Return the subject's figure, which is one of these, with the subject's changes."""
        figure = _look_up("figure", self.figure, {other.name: other for other in figures})
        known = {item.name: item for other in (*figures, figure) for item in other.controls}
        controls = tuple(
            _look_up("control", item, known) if isinstance(item, str) else item
            for item in self.controls
        )
        return replace(
            figure,
            title=self.title or figure.title,
            task=self.task or figure.task,
            controls=controls or figure.controls,
            scenario=self.scenario or figure.scenario,
            parameters=figure.parameters | self.parameters,
        )


def _look_up[T](kind: str, name: str, known: Mapping[str, T]) -> T:
    if name not in known:
        raise DefinitionError(
            f"A subject names the {kind} {name!r}; expected one of {', '.join(known)}."
        )
    return known[name]
