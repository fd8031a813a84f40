"""The nodes of a cluster."""

import re
import ssl
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Literal

from .._http import default_tls
from .errors import ConcordanceError

AVOID = 0.5
"""Time for which an unavailable node is avoided, in seconds."""

_ADDRESS = re.compile(r"(?:[A-Za-z0-9._-]+|\[[0-9A-Fa-f:.]+\]):[0-9]{1,5}")


@dataclass(frozen=True)
class ClusterState:
    """Connection state of a cluster client."""

    leader: str | None
    """Address of the leader; None if unknown."""
    problem: Exception | None
    """The error of an unreachable node; None if the change was not caused by one."""


@dataclass(frozen=True)
class Destination:
    """The node that a call is sent to."""

    address: str
    is_forwarding: bool
    """Whether the node must forward the call to the leader."""


class Nodes:
    """The nodes of a cluster. Tracks the leader and unavailable nodes."""

    def __init__(
        self, addresses: Sequence[str], on_state: Callable[[ClusterState], None] | None, tls: ssl.SSLContext | None = None
    ) -> None:
        """Raises ValueError if an address is invalid or missing."""
        if not addresses:
            raise ValueError("addresses must contain at least one node.")
        self._addresses = list(dict.fromkeys(map(read_address, addresses)))
        """In the order of connection attempts: configured addresses first."""
        self.tls = _read_tls(addresses, tls)
        """None for plain text. It applies to all nodes, so that no address learned from the cluster leads to plain text."""
        self._given = frozenset(self._addresses)
        self._on_state = on_state
        self._leader: str | None = None
        self._avoided: dict[str, float] = {}
        self._preferred: str | None = None

    @property
    def leader(self) -> str | None:
        return self._leader

    def url(self, scheme: Literal["http", "ws"], address: str, path: str) -> str:
        """Returns a URL of a node, with the secure form of the scheme if the cluster uses TLS."""
        return f"{scheme}{'' if self.tls is None else 's'}://{address}{path}"

    def destination(self, goes_to_leader: bool) -> Destination:
        """Returns the node for a call. Any node names the leader in its answer. If the leader is unreachable from here, another
        node forwards the call.
        """
        if not goes_to_leader:
            return Destination(self._any(), False)
        leader = self._leader
        if leader is None:
            return Destination(self._any(), False)
        if not self._is_avoided(leader):
            return Destination(leader, False)
        return Destination(self._any(), True)

    def answered(self, address: str, is_leader: bool) -> None:
        """A node has completed a call."""
        self._avoided.pop(address, None)
        if is_leader:
            self._follow(address)

    def handle_error(self, address: str, error: ConcordanceError, *, goes_to_leader: bool) -> None:
        """Updates the leader and node states from an error. A node that needs a leader for a local read is too far behind."""
        if error.code == "NOT_LEADER":
            leader = error.data.get("leader")
            self._follow(leader if isinstance(leader, str) and _ADDRESS.fullmatch(leader) else None)
        elif error.code in ("STORAGE_FAILED", "SHUTTING_DOWN") or (error.code == "NO_LEADER" and not goes_to_leader):
            self.failed(address, error)
        elif error.code == "NO_LEADER":
            self._follow(None)

    def failed(self, address: str, problem: Exception) -> None:
        """A node is unreachable or unavailable."""
        self._avoided[address] = time.monotonic() + AVOID
        if self._preferred == address:
            self._preferred = None
        if self._leader == address and self._has_other(address):
            # Ask the others for the new leader.
            self._leader = None
        self._notify(problem)

    def learn(self, addresses: Sequence[str]) -> None:
        """Updates the member addresses from a cluster's status."""
        members = [address for address in addresses if _ADDRESS.fullmatch(address)]
        kept = [address for address in self._addresses if address in self._given or address in members]
        self._addresses = list(dict.fromkeys([*kept, *members]))

    def _any(self) -> str:
        """Returns any available node, always the same one while it is available, so that reads never return older data than before."""
        preferred = self._preferred
        if preferred is not None and not self._is_avoided(preferred):
            return preferred
        # If all nodes are avoided, try the one whose time ends first.
        chosen = min(self._addresses, key=lambda address: self._avoided.get(address, 0.0) if self._is_avoided(address) else 0.0)
        self._preferred = chosen
        return chosen

    def _is_avoided(self, address: str) -> bool:
        return self._avoided.get(address, 0.0) > time.monotonic()

    def _has_other(self, address: str) -> bool:
        return any(other != address for other in self._addresses)

    def _follow(self, leader: str | None) -> None:
        if leader is not None and leader not in self._addresses:
            self._addresses.append(leader)
        if leader != self._leader:
            self._leader = leader
            self._notify(None)

    def _notify(self, problem: Exception | None) -> None:
        if self._on_state is not None:
            self._on_state(ClusterState(self._leader, problem))


def _read_tls(addresses: Sequence[str], tls: ssl.SSLContext | None) -> ssl.SSLContext | None:
    if tls is None and not any(address.startswith("https://") for address in addresses):
        return None
    for address in addresses:
        if address.startswith("http://"):
            raise ValueError(f"{address} cannot be combined with TLS. Use https:// for all nodes.")
    return tls or default_tls()


def read_address(given: str) -> str:
    """Returns a node's address as `host:port`. Also accepts it after `http://` or `https://`. Raises ValueError if it is invalid."""
    address = re.sub("^https?://", "", given).removesuffix("/")
    if not _ADDRESS.fullmatch(address) or int(address.rpartition(":")[2]) > 65_535:
        raise ValueError(f"Invalid node address: {given!r}. Use host:port, for example 127.0.0.1:4100.")
    return address
