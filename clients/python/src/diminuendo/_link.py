"""Reconnecting."""

import asyncio
import random
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Literal, Protocol

from ._outage import FirstContact, Outage
from ._reconnect import Backoff, Disconnect, reconnect_delay
from ._token import NoTokenError, TokenSource, token_of
from .errors import ClosedError

type ClientState = Literal["connecting", "authenticating", "open", "waiting", "closed"]
"""Connection state of a client."""

LASTING = 5.0
"""Duration after which a connection counts as stable, in seconds. Its loss resets the delay between attempts."""
MAX_TOKEN_CALLS = 8
"""Maximum number of calls of the token function that are awaited together. Another one cancels the oldest."""


@dataclass(frozen=True)
class StateChange:
    """A change of the client's connection state."""

    state: ClientState
    previous: ClientState
    error: Exception | None = None
    """The error that ended the connection or closed the client; None if there was none."""
    retry_in: float | None = None
    """Delay before the next attempt to connect, in seconds; None unless the state is `waiting`."""


class LinkedConnection(Protocol):
    """A connection managed by a Link."""

    def close(self) -> None:
        """Closes the connection without notifying its owner."""
        ...


class ConnectionOwner(Protocol):
    """Receives the events of a connection."""

    def authenticating(self) -> None:
        """The connection is authenticating."""
        ...

    def opened(self) -> None:
        """The connection is open and accepts messages."""
        ...

    def lost(self, loss: Disconnect) -> None:
        """The connection was lost. No further events follow."""
        ...


class LinkOwner[C: LinkedConnection](Protocol):
    """Receives the events of a link."""

    def link_changed(self, change: StateChange) -> None: ...

    def link_is_observed(self) -> bool:
        """Whether anybody listens to the changes."""
        ...

    def link_connected(self, connection: C, token: str | None) -> None:
        """A connection is open. `token` is the one that it was authenticated with."""
        ...

    def link_disconnected(self) -> None:
        """The open connection was lost."""
        ...

    def link_closed(self, reason: ClosedError) -> None:
        """The link was closed and does not reconnect."""
        ...


class Link[C: LinkedConnection]:
    """Keeps a client connected: opens a new connection whenever the last one is lost, until it is closed."""

    def __init__(
        self,
        owner: LinkOwner[C],
        connect: Callable[[str | None, ConnectionOwner], C],
        token: TokenSource | None,
        limits: Backoff,
        token_timeout: float,
        timeout: float,
    ) -> None:
        """After `timeout` seconds, a link that only reaches another server gives up, and one without observers logs a warning."""
        self._token_timeout = token_timeout
        self._outage = Outage(timeout)
        self._first_contact = FirstContact("The gateway")
        self._has_opened = False
        """Whether a connection was open since the link was opened."""
        self._owner = owner
        self._connect_to = connect
        self._token = token
        self._limits = limits
        self._state: ClientState = "closed"
        self._connection: C | None = None
        self._asking: list[asyncio.Task[None]] = []
        """Attempts that wait for the token function. The last one is the current one, unless the link is waiting."""
        self._attempt = 0
        """Number of consecutive connections that were lost before they were stable."""
        self._open_since: float | None = None
        self._timer: asyncio.TimerHandle | None = None
        self._opening: asyncio.Future[None] | None = None
        self._lifetime: asyncio.Task[bool] | None = None
        """Waits until the link is closed. `asyncio.run` cancels it when its loop ends, which closes the link."""

    @property
    def state(self) -> ClientState:
        return self._state

    def begin(self) -> None:
        """Connects if the link is closed."""
        if self._state == "closed":
            self._attempt = 0
            self._has_opened = False
            self._outage.end()
            self._outage.start()
            self._lifetime = asyncio.ensure_future(asyncio.Event().wait())
            self._lifetime.add_done_callback(lambda task: self.close(None) if task is self._lifetime else None)
            self._connect()

    async def open(self) -> None:
        """Returns when a connection is open. Raises ClosedError if the link is closed before."""
        if self._state == "open":
            return
        if self._opening is None:
            self._opening = asyncio.get_running_loop().create_future()
            # Callers need not await it: the change of state reports the error as well.
            self._opening.add_done_callback(lambda opening: opening.cancelled() or opening.exception())
        opening = self._opening
        self.begin()
        await asyncio.shield(opening)

    def close(self, error: Exception | None) -> None:
        """Closes the link. `error` is the reason; None if the caller closed the client."""
        if self._state == "closed":
            return
        reason = ClosedError("The client was closed." if error is None else f"The client was closed: {error}", error)
        opening, self._opening = self._opening, None
        previous = self._state
        lifetime, self._lifetime = self._lifetime, None
        if lifetime is not None:
            lifetime.cancel()
        self._drop()
        self._stop_asking()
        self._state = "closed"
        if opening is not None and not opening.done():
            opening.set_exception(reason.again())
        self._owner.link_closed(reason)
        self._owner.link_changed(StateChange("closed", previous, error))

    def _connect(self) -> None:
        self._asking = [task for task in self._asking if not task.done()]
        if len(self._asking) == MAX_TOKEN_CALLS:
            self._asking.pop(0).cancel()
        # Create the task and the timer first, as a listener of the change may close the link.
        self._asking.append(asyncio.ensure_future(self._begin_connection()))
        self._timer = asyncio.get_running_loop().call_later(self._token_timeout, self._lost, Disconnect(NoTokenError(), "soon"))
        self._change("connecting")

    async def _begin_connection(self) -> None:
        try:
            # Get the token first, because the gateway allows little time for authentication.
            token = await token_of(self._token)
        except Exception as error:
            if self._state == "connecting" and self._asking[-1:] == [_current_task()]:
                self._lost(Disconnect(error, "soon"))
            return
        # A late token is as good as any, for example if the function has waited for a person to sign in.
        if self._state == "waiting" and _current_task() in self._asking:
            self._change("connecting")
        if _current_task() not in self._asking:
            return
        self._stop_asking()
        self._drop()
        owner = _Owner(self, token)
        owner.connection = self._connection = self._connect_to(token, owner)

    def _stop_asking(self) -> None:
        asking, self._asking = self._asking, []
        for task in asking:
            if task is not _current_task():
                task.cancel()

    def opened(self, connection: C | None, token: str | None) -> None:
        self._open_since = time.monotonic()
        self._has_opened = True
        self._outage.end()
        self._first_contact.is_quiet = True
        self._change("open")
        opening, self._opening = self._opening, None
        if opening is not None and not opening.done():
            opening.set_result(None)
        # A listener of the change may have closed the client.
        if connection is not None and self._connection is connection:
            self._owner.link_connected(connection, token)

    def authenticating(self) -> None:
        self._change("authenticating")

    def lost(self, loss: Disconnect) -> None:
        self._lost(loss)

    def _lost(self, loss: Disconnect) -> None:
        was_open = self._open_since is not None
        if self._open_since is not None and time.monotonic() - self._open_since >= LASTING:
            self._attempt = 0
        delay = reconnect_delay(loss, self._attempt, self._limits, random.random())
        self._attempt += 1
        if delay is None or (loss.is_misdirected and not self._has_opened and delay >= self._outage.left):
            self.close(loss.error)
            return
        self._drop()
        self._timer = asyncio.get_running_loop().call_later(delay, self._connect)
        if not self._owner.link_is_observed():
            self._first_contact.warn(loss.error)
            self._outage.warn(loss.error)
        if was_open:
            self._owner.link_disconnected()
        self._change("waiting", loss.error, delay)

    def _drop(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
        self._open_since = None
        connection, self._connection = self._connection, None
        if connection is not None:
            connection.close()

    def _change(self, state: ClientState, error: Exception | None = None, retry_in: float | None = None) -> None:
        previous, self._state = self._state, state
        self._owner.link_changed(StateChange(state, previous, error, retry_in))


class _Owner[C: LinkedConnection]:
    """Passes the events of a connection to the link, until the link has another one."""

    def __init__(self, link: Link[C], token: str | None) -> None:
        self._link = link
        self._token = token
        self.connection: C | None = None

    def authenticating(self) -> None:
        self._link.authenticating()

    def opened(self) -> None:
        self._link.opened(self.connection, self._token)

    def lost(self, loss: Disconnect) -> None:
        self._link.lost(loss)


def _current_task() -> asyncio.Task[object] | None:
    try:
        return asyncio.current_task()
    except RuntimeError:
        return None
