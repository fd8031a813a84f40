"""The client of the configuration."""

import random
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from types import TracebackType
from typing import Any, Self

from .._generated.gateway.config_methods import CONFIG_UPDATE, ConfigMethods, Method
from .._generated.gateway.sockets import ACP_PATH
from .._generated.gateway.types import ConfigItem, ConfigOperation, ConfigScope, ConfigValue, ConfigWritten
from .._link import ClientState, ConnectionOwner, Link, StateChange
from .._listeners import Listener, Listeners
from .._reconnect import Backoff, backoff
from .._response_watch import SilenceLimits
from .._socket_connection import SocketOptions
from .._token import TokenRenewal, TokenSource
from .._url import web_socket_url
from .._web_socket import farewells
from ..errors import ClosedError
from .calls import ConfigCalls
from .connection import PROBE_ID, ConfigConnection
from .errors import ConfigError
from .feed import ConfigFeed, ConfigTarget, target_of
from .subscription import ConfigSubscription, OnUpdate


@dataclass(frozen=True)
class ConfigListing:
    """All entries of a scope."""

    items: list[ConfigItem]
    revision: int
    """Pass it as `since` to `subscribe` to receive all changes made after this list."""


class ConfigClient(ConfigMethods):
    """A client of the configuration: reads, writes and watches entries of the caller's scopes. It connects on the first call, and
    reconnects whenever the connection is lost.

    If the response to a call is lost, the client repeats the call when it has no side effects, or when its `cas` of 1 or more ensures
    that it takes effect only once. All other writes then fail with a ConfigOutcomeUnknownError.

    It also has the methods of the protocol itself, for example `config_get`.
    """

    def __init__(
        self,
        url: str,
        *,
        token: TokenSource | None = None,
        request_timeout: float = 30.0,
        handshake_timeout: float = 10.0,
        probe_after: float = 5.0,
        silence_grace: float = 5.0,
        reconnect: Backoff | None = None,
        max_queued_calls: int = 1000,
    ) -> None:
        """Creates a client without connecting it. The first call connects it, or `connect`. The parameters are those of a
        GatewayClient; `silence_grace` also limits the time for the response to a periodic check of the connection.

        Raises ValueError if `url` is invalid.
        """
        options = SocketOptions(web_socket_url(url, ACP_PATH), handshake_timeout, silence_grace, SilenceLimits(probe_after, silence_grace))
        self._backoff = reconnect or Backoff()
        self._calls = ConfigCalls(request_timeout, max_queued_calls)
        self._feeds: dict[tuple[str, ...], ConfigFeed] = {}
        self._probes = 0
        self._probed: ConfigFeed | None = None
        self._listeners = Listeners()
        self._renewal = TokenRenewal(token, self._authenticate)
        self._connection: ConfigConnection | None = None
        self._closed: ClosedError | None = None
        """The reason why the client is closed; None if it is not."""

        def connect(token: str | None, owner: ConnectionOwner) -> ConfigConnection:
            return ConfigConnection(options, token, owner, self._receive, self._probe, lambda: self._calls.is_awaited)

        self._link: Link[ConfigConnection] = Link(self, connect, token, self._backoff, handshake_timeout, request_timeout)

    @property
    def state(self) -> ClientState:
        return self._link.state

    async def connect(self) -> None:
        """Connects, and reconnects whenever the connection is lost, until `close` is called or the gateway rejects the client
        permanently. Returns when the client is connected. It retries while the gateway is unreachable; `state` events report the
        attempts.

        Raises ClosedError with the reason as its `__cause__`.
        """
        self._closed = None
        await self._link.open()

    async def close(self) -> None:
        """Closes the client. Pending calls fail, and subscriptions end. `connect` reopens it."""
        if self._closed is None:
            self._closed = ClosedError("The client was closed.")
        self._link.close(None)
        await farewells()

    def on(self, type: str, listener: Listener) -> Callable[[], None]:
        """Adds a listener for `state`, called with a StateChange whenever the client's state changes. Returns a function that
        removes it.
        """
        return self._listeners.on(type, listener)

    async def get(
        self,
        scope: ConfigScope,
        key: str,
        *,
        session_id: str | None = None,
        project_id: str | None = None,
        device_id: str | None = None,
    ) -> ConfigValue | None:
        """Reads an entry. Returns None if the entry or its project does not exist. Raises ConfigError."""
        try:
            return await self.config_get(scope=scope, key=key, session_id=session_id, project_id=project_id, device_id=device_id)
        except ConfigError as error:
            if error.code == "NOT_FOUND":
                return None
            raise

    async def set(
        self,
        scope: ConfigScope,
        key: str,
        value: Any,
        *,
        cas: int | None = None,
        expires_at: int | None = None,
        session_id: str | None = None,
        project_id: str | None = None,
        device_id: str | None = None,
    ) -> ConfigWritten:
        """Writes an entry. With `cas`, only if the entry has that version, or does not exist if `cas` is 0.

        Raises ConfigError, for example VERSION_CONFLICT; ConfigOutcomeUnknownError.
        """
        return await self.config_set(
            scope=scope,
            key=key,
            value=value,
            cas=cas,
            expires_at=expires_at,
            session_id=session_id,
            project_id=project_id,
            device_id=device_id,
        )

    async def delete(
        self,
        scope: ConfigScope,
        key: str,
        *,
        cas: int | None = None,
        session_id: str | None = None,
        project_id: str | None = None,
        device_id: str | None = None,
    ) -> bool:
        """Deletes an entry. Returns whether it existed. Raises ConfigError, ConfigOutcomeUnknownError."""
        return (await self.config_delete(scope=scope, key=key, cas=cas, session_id=session_id, project_id=project_id, device_id=device_id))[
            "deleted"
        ]

    async def list(
        self,
        scope: ConfigScope,
        *,
        prefix: str | None = None,
        session_id: str | None = None,
        project_id: str | None = None,
        device_id: str | None = None,
    ) -> ConfigListing:
        """Lists all entries of a scope, sorted by key. Raises ConfigError."""
        asked = partial(self.config_list, scope=scope, prefix=prefix, session_id=session_id, project_id=project_id, device_id=device_id)
        page = await asked()
        items, revision = page["items"], page["revision"]
        while (cursor := page.get("nextCursor")) is not None:
            page = await asked(cursor=cursor)
            items.extend(page["items"])
        return ConfigListing(items, revision)

    async def batch(self, operations: Sequence[ConfigOperation]) -> Sequence[int]:
        """Executes several operations atomically, also across scopes. Returns the new version for each operation.

        Raises ConfigError, for example VERSION_CONFLICT with the index of the failed `operation`; ConfigOutcomeUnknownError.
        """
        return (await self.config_batch(operations=operations))["versions"]

    def subscribe(
        self,
        scope: ConfigScope,
        *,
        since: int | None = None,
        on_update: OnUpdate | None = None,
        session_id: str | None = None,
        project_id: str | None = None,
        device_id: str | None = None,
    ) -> ConfigSubscription:
        """Subscribes to the changes of a scope. With `since`, the `revision` of a list, it delivers all changes made after that
        list; without, all changes made after `opened` has returned. A scope may have any number of subscriptions. `on_update` is
        called with each change, as an alternative to a loop; if it returns an awaitable, the next call waits for it.
        """
        target = target_of({"scope": scope, "sessionId": session_id, "projectId": project_id, "deviceId": device_id})
        feed = self._feed_of(target)
        subscription = ConfigSubscription(since, on_update, feed.remove)
        feed.add(subscription)
        if self._closed is not None:
            subscription.end(self._closed.again())
        else:
            self._link.begin()
        return subscription

    async def call(self, method: Method, params: Mapping[str, Any]) -> Any:
        """Makes a call and returns its result."""
        if self._closed is not None:
            raise self._closed.again()
        self._link.begin()
        return await self._calls.add(method, params)

    async def feed_subscribe(self, target: ConfigTarget, since: int | None) -> int:
        """For feeds."""
        params = {**target.fields, **({} if since is None else {"since": since})}
        answer = await self._calls.add("config/subscribe", params, is_bound=True)
        revision: int = answer.get("revision", 0)
        return revision

    async def feed_unsubscribe(self, target: ConfigTarget) -> None:
        """For feeds."""
        await self._calls.add("config/unsubscribe", target.fields, is_bound=True)

    def feed_delay(self, attempt: int) -> float:
        """For feeds."""
        return backoff(attempt, self._backoff, random.random())

    def feed_unused(self, target: ConfigTarget) -> None:
        """For feeds."""
        self._feeds.pop(target.key, None)

    def link_changed(self, change: StateChange) -> None:
        if change.error is not None:
            self._calls.obstacle = change.error
        self._listeners.emit("state", change)

    def link_is_observed(self) -> bool:
        return self._listeners.has("state")

    def link_connected(self, connection: ConfigConnection, token: str | None) -> None:
        self._connection = connection
        self._calls.connected(connection)
        for feed in list(self._feeds.values()):
            feed.connected()
        self._renewal.start(token)

    def link_disconnected(self) -> None:
        self._renewal.stop()
        self._connection = None
        self._calls.disconnected()
        for feed in list(self._feeds.values()):
            feed.disconnected()

    def link_closed(self, reason: ClosedError) -> None:
        # After the end of an event loop, the next call connects again.
        if reason.__cause__ is not None:
            self._closed = reason
        self._calls.fail(reason)
        self.link_disconnected()
        for feed in list(self._feeds.values()):
            feed.end(None if reason.__cause__ is None else reason)

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        await self.close()

    async def _authenticate(self, token: str) -> None:
        if self._connection is not None:
            await self._connection.authenticate(token)

    def _feed_of(self, target: ConfigTarget) -> ConfigFeed:
        feed = self._feeds.get(target.key)
        if feed is None:
            feed = self._feeds[target.key] = ConfigFeed(target, self)
            if self._connection is not None:
                feed.connected()
        return feed

    def _probe(self) -> tuple[str, Mapping[str, Any]] | None:
        """Returns a call that checks the connection: subscribing again has no effect, and the response reports the scope's revision.
        Each probe uses another scope.
        """
        live = [feed for feed in self._feeds.values() if feed.is_live]
        if not live:
            return None
        self._probed = live[self._probes % len(live)]
        self._probes += 1
        return "config/subscribe", self._probed.target.fields

    def _receive(self, message: Mapping[str, Any]) -> None:
        if message.get("id") == PROBE_ID:
            if self._probed is not None:
                self._probed.reached((message.get("result") or {}).get("revision", 0))
        elif "method" not in message:
            self._calls.receive(message)
        elif message["method"] == CONFIG_UPDATE:
            update = message["params"]
            feed = self._feeds.get(target_of(update).key)
            if feed is not None:
                feed.receive(update)
