"""Default consistency of reads."""

from collections.abc import Mapping
from typing import Any, Literal

type Subject = Literal["entries", "members"]
"""The part of a cluster's state that a call reads or changes."""

CATCH_UP = {"limit": 1, "consistency": "linearizable", "forward": True}
"""Parameters of a list that a node answers once it has every acknowledged write."""


class OwnWrites:
    """Makes a client read its own writes: once it has written, its reads are linearizable by default. Nothing is recorded about nodes
    or revisions, so this also holds after a failover, and for a write whose outcome is unknown.
    """

    def __init__(self) -> None:
        self._written: set[Subject] = set()

    def add(self, subject: Subject) -> None:
        """Records a write before it is sent."""
        self._written.add(subject)

    def has(self, subject: Subject) -> bool:
        return subject in self._written

    def with_consistency(self, subject: Subject, params: Mapping[str, Any]) -> Mapping[str, Any]:
        """Gives the parameters of a read their default consistency."""
        return {**params, "consistency": params.get("consistency") or "linearizable"} if self.has(subject) else params
