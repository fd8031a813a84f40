# Generated from spec/concordance/*.tsp by `npm run generate`. Do not edit.

"""Methods for all operations of the REST API."""

from collections.abc import (
    AsyncIterator,
    Sequence,
)
from typing import (
    Any,
    Optional,
)
from ..._arguments import gathered
from ..._requester import (
    Request,
    Requester,
    Versioned,
    pages,
)
from .types import (
    Actor,
    Address,
    BatchResult,
    ChangePage,
    ClusterId,
    ClusterStatus,
    Consistency,
    Cursor,
    DeleteResult,
    Duration,
    EntityTags,
    Entry,
    EntryPage,
    Health,
    Key,
    KeyPrefix,
    Namespace,
    NamespacePage,
    NodeId,
    Operation,
    Readiness,
    Revision,
    UnixMillis,
    Version,
)


class KvOperations:
    def __init__(self, requester: Requester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        namespace: Namespace,
        prefix: Optional[KeyPrefix] = None,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        consistency: Optional[Consistency] = None,
    ) -> EntryPage:
        """Lists the entries of a namespace. Entries of the namespaces below it are not included.

        `GET /api/v1/kv/{namespace}`.

        Arguments:

        - prefix: Return only entries whose keys start with this prefix.
        - limit: Maximum number of entries to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - consistency: Consistency of the read.
        """
        request = Request(
            "GET",
            "/api/v1/kv/{namespace}",
            path_parameters={
                "namespace": namespace,
            },
            query=gathered(
                {},
                {
                    "prefix": prefix,
                    "limit": limit,
                    "cursor": cursor,
                    "consistency": consistency,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: EntryPage = answer.body
        return body

    def list_all(
        self,
        *,
        namespace: Namespace,
        prefix: Optional[KeyPrefix] = None,
        limit: Optional[int] = None,
        consistency: Optional[Consistency] = None,
    ) -> AsyncIterator[Entry]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/kv/{namespace}",
            path_parameters={
                "namespace": namespace,
            },
            query=gathered(
                {},
                {
                    "prefix": prefix,
                    "limit": limit,
                    "consistency": consistency,
                },
            ),
        )
        return pages(self._requester, request)

    async def get(
        self,
        *,
        namespace: Namespace,
        key: Key,
        cas: Optional[Version] = None,
        consistency: Optional[Consistency] = None,
    ) -> Versioned[Entry]:
        """Returns an entry. Fails with `NOT_FOUND` if it does not exist.

        `GET /api/v1/kv/{namespace}/{key}`.

        Arguments:

        - cas: Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`.
        - consistency: Consistency of the read.
        """
        request = Request(
            "GET",
            "/api/v1/kv/{namespace}/{key}",
            path_parameters={
                "namespace": namespace,
                "key": key,
            },
            query=gathered(
                {},
                {
                    "cas": cas,
                    "consistency": consistency,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def set(
        self,
        *,
        namespace: Namespace,
        key: Key,
        value: Any,
        if_match: Optional[EntityTags] = None,
        if_none_match: Optional[EntityTags] = None,
        actor: Optional[Actor] = None,
        cas: Optional[Version] = None,
        expires_at: Optional[UnixMillis] = None,
        ttl_ms: Optional[Duration] = None,
    ) -> Versioned[Entry]:
        """Creates or replaces an entry. `cas` can be a query parameter or a field of the body.

        `PUT /api/v1/kv/{namespace}/{key}`.

        Arguments:

        - if_match: `ETag`s of which the entry must have one, or `*` if it must exist. Otherwise fails with `PRECONDITION_FAILED`. A weak tag never
          matches.
        - if_none_match: `ETag`s of which the entry must have none, or `*` if it must not exist. Otherwise a write fails with `PRECONDITION_FAILED`, and a
          read returns 304.
        - value: Value of the entry: any JSON.
        - actor: Name recorded as the author of the change.
        - cas: Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`.
        - expires_at: Expiry time in Unix milliseconds. If it is in the past, the entry expires immediately.
        - ttl_ms: Time to live in milliseconds, starting when the leader accepts the write.
        """
        request = Request(
            "PUT",
            "/api/v1/kv/{namespace}/{key}",
            path_parameters={
                "namespace": namespace,
                "key": key,
            },
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                },
            ),
            body=gathered(
                {
                    "value": value,
                },
                {
                    "actor": actor,
                    "cas": cas,
                    "expiresAt": expires_at,
                    "ttlMs": ttl_ms,
                },
            ),
        )
        answer = await self._requester.request(request)
        return Versioned(answer.body, answer.etag, answer.is_replayed)

    async def delete(
        self,
        *,
        namespace: Namespace,
        key: Key,
        actor: Optional[Actor] = None,
        if_match: Optional[EntityTags] = None,
        if_none_match: Optional[EntityTags] = None,
        cas: Optional[Version] = None,
    ) -> DeleteResult:
        """Deletes an entry. Succeeds if the entry does not exist.

        `DELETE /api/v1/kv/{namespace}/{key}`.

        Arguments:

        - actor: Name recorded as the author of the change.
        - if_match: `ETag`s of which the entry must have one, or `*` if it must exist. Otherwise fails with `PRECONDITION_FAILED`. A weak tag never
          matches.
        - if_none_match: `ETag`s of which the entry must have none, or `*` if it must not exist. Otherwise a write fails with `PRECONDITION_FAILED`, and a
          read returns 304.
        - cas: Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`.
        """
        request = Request(
            "DELETE",
            "/api/v1/kv/{namespace}/{key}",
            path_parameters={
                "namespace": namespace,
                "key": key,
            },
            query=gathered(
                {},
                {
                    "actor": actor,
                    "cas": cas,
                },
            ),
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                    "if-none-match": if_none_match,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: DeleteResult = answer.body
        return body


class BatchOperations:
    def __init__(self, requester: Requester) -> None:
        self._requester = requester

    async def apply(
        self,
        *,
        operations: Sequence[Operation],
        if_match: Optional[EntityTags] = None,
        actor: Optional[Actor] = None,
    ) -> BatchResult:
        """Executes several operations atomically. If one fails, none takes effect.

        `POST /api/v1/batch`.

        Arguments:

        - if_match: Always fails with `PRECONDITION_FAILED`, because a batch has no `ETag`. Use the `cas` of its operations instead.
        - operations: Operations in the order of their execution.
        - actor: Name recorded as the author of the changes.
        """
        request = Request(
            "POST",
            "/api/v1/batch",
            headers=gathered(
                {},
                {
                    "if-match": if_match,
                },
            ),
            body=gathered(
                {
                    "operations": operations,
                },
                {
                    "actor": actor,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: BatchResult = answer.body
        return body


class NamespacesOperations:
    def __init__(self, requester: Requester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        namespace: Optional[Namespace] = None,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        consistency: Optional[Consistency] = None,
    ) -> NamespacePage:
        """Lists the namespaces that have entries.

        `GET /api/v1/namespaces`.

        Arguments:

        - namespace: Return only this namespace and those below it, at any depth. Omit it for the whole store.
        - limit: Maximum number of namespaces to return.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - consistency: Consistency of the read.
        """
        request = Request(
            "GET",
            "/api/v1/namespaces",
            query=gathered(
                {},
                {
                    "namespace": namespace,
                    "limit": limit,
                    "cursor": cursor,
                    "consistency": consistency,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: NamespacePage = answer.body
        return body

    def list_all(
        self,
        *,
        namespace: Optional[Namespace] = None,
        limit: Optional[int] = None,
        consistency: Optional[Consistency] = None,
    ) -> AsyncIterator[Namespace]:
        """Iterates over all items of `list` and loads pages on demand. `limit` is the page size."""
        request = Request(
            "GET",
            "/api/v1/namespaces",
            query=gathered(
                {},
                {
                    "namespace": namespace,
                    "limit": limit,
                    "consistency": consistency,
                },
            ),
        )
        return pages(self._requester, request)


class ChangesOperations:
    def __init__(self, requester: Requester) -> None:
        self._requester = requester

    async def list(
        self,
        *,
        namespace: Namespace,
        since: Revision,
        cluster_id: Optional[ClusterId] = None,
        limit: Optional[int] = None,
        wait_ms: Optional[int] = None,
    ) -> ChangePage:
        """Lists the changes after a revision, each exactly once. With `waitMs`, waits for a change if there is none yet.

        `GET /api/v1/changes`.

        Arguments:

        - namespace: Return only changes in this namespace and the namespaces below it.
        - since: Return only changes with higher revisions. Fails with `COMPACTED` if they are no longer available.
        - cluster_id: Cluster that `since` comes from. If this node belongs to another cluster, the request fails with `COMPACTED`.
        - limit: Maximum number of changes to return. Exceeded if necessary to keep the changes of a batch together.
        - wait_ms: Maximum time to wait for a change, in milliseconds. If it expires, the response contains no changes.
        """
        request = Request(
            "GET",
            "/api/v1/changes",
            query=gathered(
                {
                    "namespace": namespace,
                    "since": since,
                },
                {
                    "clusterId": cluster_id,
                    "limit": limit,
                    "waitMs": wait_ms,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ChangePage = answer.body
        return body


class ClusterOperations:
    def __init__(self, requester: Requester) -> None:
        self._requester = requester

    async def status(
        self,
        *,
        consistency: Optional[Consistency] = None,
    ) -> ClusterStatus:
        """Returns the status of the node and its cluster. With `consistency=linearizable`, the leader responds.

        `GET /api/v1/cluster/status`.

        Arguments:

        - consistency: Consistency of the read.
        """
        request = Request(
            "GET",
            "/api/v1/cluster/status",
            query=gathered(
                {},
                {
                    "consistency": consistency,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ClusterStatus = answer.body
        return body

    async def join(
        self,
        *,
        node_id: NodeId,
        address: Address,
        learner: Optional[bool] = None,
    ) -> ClusterStatus:
        """Adds a node to the cluster. The response is sent once the change is committed. The node may become a voter later.

        `POST /api/v1/cluster/join`.

        Arguments:

        - node_id: ID of the node.
        - address: Address at which the other nodes reach it.
        - learner: If true, the node never votes. Otherwise it becomes a voter as soon as it has caught up.
        """
        request = Request(
            "POST",
            "/api/v1/cluster/join",
            body=gathered(
                {
                    "nodeId": node_id,
                    "address": address,
                },
                {
                    "learner": learner,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ClusterStatus = answer.body
        return body

    async def remove(
        self,
        *,
        node_id: NodeId,
    ) -> ClusterStatus:
        """Removes a node from the cluster. The response is sent once the change is committed.

        `POST /api/v1/cluster/remove`.

        Arguments:

        - node_id: ID of the node to remove.
        """
        request = Request(
            "POST",
            "/api/v1/cluster/remove",
            body={
                "nodeId": node_id,
            },
        )
        answer = await self._requester.request(request)
        body: ClusterStatus = answer.body
        return body

    async def transfer(
        self,
        *,
        node_id: Optional[NodeId] = None,
    ) -> ClusterStatus:
        """Transfers leadership to another node. The response is sent once that node is the leader.

        `POST /api/v1/cluster/transfer`.

        Arguments:

        - node_id: ID of the new leader, which must be a voter. By default the voter with the most complete log.
        """
        request = Request(
            "POST",
            "/api/v1/cluster/transfer",
            body=gathered(
                {},
                {
                    "nodeId": node_id,
                },
            ),
        )
        answer = await self._requester.request(request)
        body: ClusterStatus = answer.body
        return body


class SnapshotOperations:
    def __init__(self, requester: Requester) -> None:
        self._requester = requester

    def read(self) -> AsyncIterator[bytes]:
        """Downloads a backup. It is a consistent SQLite file with the whole state of the node. Requires a key with write access,
        because it contains all entries. `concordance restore` starts a new cluster from it.

        It has every write that was acknowledged before the request, so it fails with `NO_LEADER` unless a leader confirms the state.
        For a cluster that has permanently lost its majority, use `concordance recover`.

        `GET /api/v1/snapshot`.
        """
        request = Request(
            "GET",
            "/api/v1/snapshot",
        )
        return self._requester.read(request)


class OperationsOperations:
    def __init__(self, requester: Requester) -> None:
        self._requester = requester

    async def health(self) -> Health:
        """Liveness probe. Does not check other nodes or the disk.

        `GET /api/v1/health`.
        """
        request = Request(
            "GET",
            "/api/v1/health",
        )
        answer = await self._requester.request(request)
        body: Health = answer.body
        return body

    async def ready(self) -> Readiness:
        """Readiness probe. The HTTP status is 503 if the node knows no leader, was removed from the cluster, or cannot write to its
        disk.

        `GET /api/v1/ready`.
        """
        request = Request(
            "GET",
            "/api/v1/ready",
        )
        answer = await self._requester.request(request)
        body: Readiness = answer.body
        return body

    def metrics(self) -> AsyncIterator[bytes]:
        """Returns metrics in the Prometheus text format.

        `GET /metrics`.
        """
        request = Request(
            "GET",
            "/metrics",
        )
        return self._requester.read(request)

    async def openapi(self) -> dict[str, Any]:
        """Returns the OpenAPI document of this API.

        `GET /api/v1/openapi.json`.
        """
        request = Request(
            "GET",
            "/api/v1/openapi.json",
        )
        answer = await self._requester.request(request)
        body: dict[str, Any] = answer.body
        return body

    async def openrpc(self) -> dict[str, Any]:
        """Returns the OpenRPC document of `/stream`.

        `GET /api/v1/openrpc.json`.
        """
        request = Request(
            "GET",
            "/api/v1/openrpc.json",
        )
        answer = await self._requester.request(request)
        body: dict[str, Any] = answer.body
        return body


class ConcordanceOperations:
    """Every operation, by resource."""

    def __init__(self, requester: Requester) -> None:
        self.kv = KvOperations(requester)
        self.batch = BatchOperations(requester)
        self.namespaces = NamespacesOperations(requester)
        self.changes = ChangesOperations(requester)
        self.cluster = ClusterOperations(requester)
        self.snapshot = SnapshotOperations(requester)
        self.operations = OperationsOperations(requester)
