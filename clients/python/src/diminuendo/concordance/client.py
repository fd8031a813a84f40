"""Client of Concordance."""

import asyncio
import ssl
from collections.abc import AsyncIterator, Callable, Sequence
from types import TracebackType
from typing import Any, Self

import httpx

from .._generated.concordance.operations import ConcordanceOperations
from .._generated.concordance.types import (
    BatchResult,
    ClusterStatus,
    Consistency,
    DeleteResult,
    Entry,
    EntryAddress,
    EntryList,
    EntryPage,
    Operation,
)
from .._http import HttpClients
from .._token import bearer_of
from .._web_socket import farewells
from .errors import ConcordanceError
from .nodes import ClusterState, Nodes
from .own_writes import OwnWrites
from .requester import NodeRequester
from .stream import StreamCalls
from .watch import OnChange, Watch, WatchOptions

KEEP_ALIVE = 2.0
"""Idle time after which a connection is not reused, in seconds, as the node may be about to close it."""


class ConcordanceClient:
    """A client of a Concordance cluster. It follows the leader, retries calls where that is safe, and resumes watches at their last
    position.

    It reads its own writes: the default `consistency` of reads is `local` until it first writes, and then `linearizable`.

    All calls may raise:

    - ConcordanceError: the cluster rejected the call, which had no effect. `code` is the reason.
    - OutcomeUnknownError: the call is a write, and whether it took effect is unknown.
    - ConcordanceConnectionError: no node was reachable in time, or the client is closed. The call had no effect.
    - ValueError: a namespace or key is None, empty, `.` or `..`. The call was not sent.

    `rest` has all operations of the REST API, `stream` all methods of the WebSocket.
    """

    def __init__(
        self,
        addresses: Sequence[str],
        api_key: str,
        *,
        tls: ssl.SSLContext | None = None,
        timeout: float = 10.0,
        actor: str | None = None,
        on_state: Callable[[ClusterState], None] | None = None,
    ) -> None:
        """Creates a client without connecting it; the first call connects.

        - addresses: Addresses of cluster nodes, each as `host:port`. One is enough, more improve availability; the client learns
          the others from the cluster. Watches and local reads go to the first node that answers.
          With `https://` before one, all connections use TLS.
        - api_key: The cluster's API key, or its read-only key.
        - tls: Context with the authorities to trust, such as `ssl.create_default_context(cafile="ca.crt")`. Turns on TLS.
        - timeout: Time limit for a call including all attempts, in seconds.
        - actor: Name recorded as the author of changes.
        - on_state: Called when the leader changes, and when a node is unreachable.

        Raises ValueError if an address is invalid or missing, or if a header cannot contain the key.
        """
        # Check the key here, instead of failing at every node.
        bearer_of(api_key)
        self._nodes = Nodes(addresses, on_state, tls)
        self._actor = actor
        self._http = HttpClients(httpx.Limits(keepalive_expiry=KEEP_ALIVE), tls)
        self._own_writes = OwnWrites()
        self.rest = ConcordanceOperations(NodeRequester(self._http, self._nodes, self._own_writes, api_key, timeout))
        self._forced = ConcordanceOperations(NodeRequester(self._http, self._nodes, self._own_writes, api_key, timeout, is_forced=True))
        self.stream = StreamCalls(self._nodes, self._own_writes, api_key, timeout)
        self._watches: set[Watch] = set()
        self._watching = WatchOptions(self._nodes, api_key, timeout, self._watches.discard)
        self._learning: asyncio.Task[None] | None = None
        self._is_known = False

    async def get(self, namespace: str, key: str, *, consistency: Consistency | None = None) -> Entry | None:
        """Reads an entry; None if it does not exist."""
        self._learn()
        try:
            return (await self.rest.kv.get(namespace=namespace, key=key, consistency=consistency)).value
        except ConcordanceError as error:
            if error.code == "NOT_FOUND":
                return None
            raise

    async def mget(self, keys: Sequence[EntryAddress], *, consistency: Consistency | None = None) -> EntryList:
        """Reads several entries from the same state. The result has the order of `keys`, with None for missing entries."""
        self._learn()
        return await self.stream.kv_mget(keys=keys, consistency=consistency)

    async def list(
        self,
        namespace: str,
        *,
        prefix: str | None = None,
        limit: int | None = None,
        cursor: str | None = None,
        consistency: Consistency | None = None,
    ) -> EntryPage:
        """Reads a page of a namespace's entries, sorted by key. Entries of nested namespaces are not included."""
        self._learn()
        return await self.rest.kv.list(namespace=namespace, prefix=prefix, limit=limit, cursor=cursor, consistency=consistency)

    def entries(
        self,
        namespace: str,
        *,
        prefix: str | None = None,
        limit: int | None = None,
        consistency: Consistency | None = None,
    ) -> AsyncIterator[Entry]:
        """Iterates over all entries of a namespace, sorted by key. Each page is read separately, so the pages may reflect different
        states.
        """
        return self.rest.kv.list_all(namespace=namespace, prefix=prefix, limit=limit, consistency=consistency)

    def namespaces(
        self, namespace: str | None = None, *, limit: int | None = None, consistency: Consistency | None = None
    ) -> AsyncIterator[str]:
        """Iterates over the namespaces that have entries, sorted by name: all of them, or one and those nested in it. Each page is
        read separately.
        """
        return self.rest.namespaces.list_all(namespace=namespace, limit=limit, consistency=consistency)

    async def set(
        self,
        namespace: str,
        key: str,
        value: Any,
        *,
        cas: int | None = None,
        expires_at: int | None = None,
        ttl_ms: int | None = None,
        actor: str | None = None,
        repeat_unknown: bool = False,
    ) -> Entry:
        """Writes an entry. The value is any JSON of up to 1 MiB. With `cas`, fails with `CAS_CONFLICT` if the entry does not have
        that version; 0 means that it must not exist. `expires_at` is in Unix ms, `ttl_ms` counts from when the leader receives
        the write.

        `repeat_unknown`: whether to repeat the write if its response is lost, although it may then take effect twice or revert a
        change made in between. By default such a write fails with OutcomeUnknownError, unless a `cas` of 1 or more ensures that it
        takes effect only once.
        """
        self._learn()
        written = await self._operations(repeat_unknown).kv.set(
            namespace=namespace,
            key=key,
            value=value,
            cas=cas,
            expires_at=expires_at,
            ttl_ms=ttl_ms,
            actor=actor or self._actor,
        )
        return written.value

    async def delete(
        self,
        namespace: str,
        key: str,
        *,
        cas: int | None = None,
        actor: str | None = None,
        repeat_unknown: bool = False,
    ) -> DeleteResult:
        """Deletes an entry. Succeeds if it does not exist."""
        self._learn()
        return await self._operations(repeat_unknown).kv.delete(namespace=namespace, key=key, cas=cas, actor=actor or self._actor)

    async def batch(self, operations: Sequence[Operation], *, actor: str | None = None, repeat_unknown: bool = False) -> BatchResult:
        """Executes several operations atomically."""
        self._learn()
        return await self._operations(repeat_unknown).batch.apply(operations=operations, actor=actor or self._actor)

    def watch(
        self,
        namespace: str,
        *,
        since: int | None = None,
        cluster_id: str | None = None,
        consistency: Consistency | None = None,
        on_change: OnChange | None = None,
    ) -> Watch:
        """Watches a namespace and those nested in it: delivers every change exactly once and in order. `since` is the revision
        after which changes are delivered; by default, those made from now on. `cluster_id` is the cluster that it comes from, as
        given by the earlier watch. Reconnects automatically until it is closed. `on_change` is called with each change, as an
        alternative to a loop. `consistency` determines "now", with the same default as for reads.
        """
        self._learn()
        is_linearizable = self._own_writes.has("entries") if consistency is None else consistency == "linearizable"
        watch = Watch(self._watching, namespace, since, on_change, cluster_id, is_linearizable=is_linearizable)
        self._watches.add(watch)
        return watch

    async def status(self, *, consistency: Consistency | None = None) -> ClusterStatus:
        """Returns the cluster's status as known by any node; with `linearizable`, as known by the leader, which has the most
        details. That is the default once this client has called `join`, `remove` or `transfer`.
        """
        return await self.rest.cluster.status(consistency=consistency)

    async def join(self, node_id: str, address: str, *, learner: bool | None = None) -> ClusterStatus:
        """Adds a node to the cluster, or changes its address."""
        return await self.rest.cluster.join(node_id=node_id, address=address, learner=learner)

    async def remove(self, node_id: str) -> ClusterStatus:
        """Removes a node from the cluster."""
        return await self.rest.cluster.remove(node_id=node_id)

    async def transfer(self, node_id: str | None = None) -> ClusterStatus:
        """Transfers leadership, by default to the most up-to-date node."""
        return await self.rest.cluster.transfer(node_id=node_id)

    async def close(self) -> None:
        """Closes the client. Watches end."""
        if self._learning is not None:
            self._learning.cancel()
        watches = list(self._watches)
        for watch in watches:
            watch.close()
        for watch in watches:
            await watch.gone()
        self.stream.close()
        await self._http.close()
        await farewells()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        await self.close()

    def _operations(self, repeat_unknown: bool) -> ConcordanceOperations:
        return self._forced if repeat_unknown else self.rest

    def _learn(self) -> None:
        """Gets the addresses of the other nodes on the first call."""
        if (self._learning is None or self._learning.done()) and not self._is_known:
            self._learning = asyncio.ensure_future(self._ask_members())

    async def _ask_members(self) -> None:
        try:
            status = await self.rest.cluster.status(consistency="local")
        except Exception:
            # The caller's own call reports the error. The next call tries again.
            self._learning = None
            return
        self._nodes.learn([member["address"] for member in status["members"]])
        self._is_known = True
        self._learning = None
