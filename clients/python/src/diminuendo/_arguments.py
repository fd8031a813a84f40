"""Helpers for the arguments of generated methods."""

from collections.abc import Mapping
from enum import Enum
from typing import Any, Final, Literal


class _Unset(Enum):
    UNSET = "UNSET"

    def __repr__(self) -> str:
        return "UNSET"


type Unset = Literal[_Unset.UNSET]
"""The type of `UNSET`."""

UNSET: Final = _Unset.UNSET
"""Default of optional arguments for which None has its own meaning."""


def gathered(
    required: Mapping[str, Any],
    optional: Mapping[str, Any],
    nullable: Mapping[str, Any] | None = None,
) -> dict[str, Any]:
    """Returns the given arguments by their names on the wire."""
    fields = dict(required)
    fields.update((name, value) for name, value in optional.items() if value is not None)
    fields.update((name, value) for name, value in (nullable or {}).items() if value is not UNSET)
    return fields
