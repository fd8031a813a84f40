# Generated from spec/concordance/*.tsp by `npm run generate`. Do not edit.

"""Methods of Concordance's `/stream`."""

from abc import ABC, abstractmethod
from collections.abc import (
    Mapping,
    Sequence,
)
from typing import (
    Any,
    Final,
    Literal,
    Optional,
    TypeAlias,
)
from ..._arguments import gathered
from .types import (
    Actor,
    Address,
    BatchResult,
    ClusterId,
    ClusterStatus,
    Consistency,
    Cursor,
    DeleteResult,
    Duration,
    Entry,
    EntryAddress,
    EntryList,
    EntryPage,
    Key,
    KeyPrefix,
    Namespace,
    NamespacePage,
    NodeId,
    Operation,
    Revision,
    Subscribed,
    UnixMillis,
    Unsubscribed,
    Version,
)

Method: TypeAlias = Literal[
    "kv/get",
    "kv/list",
    "kv/namespaces",
    "kv/mget",
    "kv/set",
    "kv/delete",
    "kv/batch",
    "watch/subscribe",
    "watch/unsubscribe",
    "cluster/status",
    "cluster/join",
    "cluster/remove",
    "cluster/transfer",
]
"""The name of a method."""

WATCH_CHANGE: Final = "watch/change"
"""Reports a change in a subscribed namespace."""

WATCH_PROGRESS: Final = "watch/progress"
"""Reports the revision up to which all changes of a subscription have been sent. It is sent after `watchProgress` without a
change, and before old changes are discarded, so that the revision known to a client does not become too old to resume from.
"""

Safety: TypeAlias = Literal["read", "cas", "blind"]
"""Rules for repeating a call whose response was lost:

- `read`: always. It has no side effects beyond the connection.
- `cas`: only if it is conditional on a version, as described for the method.
- `blind`: only after checking the state, because it could be executed twice.
"""

METHOD_SAFETY: Mapping[Method, Safety] = {
    "kv/get": "read",
    "kv/list": "read",
    "kv/namespaces": "read",
    "kv/mget": "read",
    "kv/set": "cas",
    "kv/delete": "cas",
    "kv/batch": "cas",
    "watch/subscribe": "read",
    "watch/unsubscribe": "read",
    "cluster/status": "read",
    "cluster/join": "blind",
    "cluster/remove": "blind",
    "cluster/transfer": "blind",
}


class StreamMethods(ABC):
    """Methods of the protocol. Each makes the call and returns its result."""

    @abstractmethod
    async def call(self, method: Method, params: Mapping[str, Any]) -> Any:
        """Makes a call and returns its result."""

    async def kv_get(
        self,
        *,
        namespace: Namespace,
        key: Key,
        consistency: Optional[Consistency] = None,
    ) -> Entry:
        """Returns an entry. Fails with `NOT_FOUND` if it does not exist.

        Arguments:

        - consistency: Consistency of the read.
        """
        result: Entry = await self.call(
            "kv/get",
            gathered(
                {
                    "namespace": namespace,
                    "key": key,
                },
                {
                    "consistency": consistency,
                },
            ),
        )
        return result

    async def kv_list(
        self,
        *,
        namespace: Namespace,
        prefix: Optional[KeyPrefix] = None,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        consistency: Optional[Consistency] = None,
    ) -> EntryPage:
        """Lists the entries of a namespace. Entries of the namespaces below it are not included.

        Arguments:

        - prefix: Return only entries whose keys start with this prefix.
        - limit: Maximum number of entries to return. A page can contain fewer, even if more pages follow.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - consistency: Consistency of the read.
        """
        result: EntryPage = await self.call(
            "kv/list",
            gathered(
                {
                    "namespace": namespace,
                },
                {
                    "prefix": prefix,
                    "limit": limit,
                    "cursor": cursor,
                    "consistency": consistency,
                },
            ),
        )
        return result

    async def kv_namespaces(
        self,
        *,
        namespace: Optional[Namespace] = None,
        limit: Optional[int] = None,
        cursor: Optional[Cursor] = None,
        consistency: Optional[Consistency] = None,
    ) -> NamespacePage:
        """Lists the namespaces that have entries.

        Arguments:

        - namespace: Return only this namespace and those below it, at any depth. Omit it for the whole store.
        - limit: Maximum number of namespaces to return.
        - cursor: The `nextCursor` of the previous page. Omit it to get the first page.
        - consistency: Consistency of the read.
        """
        result: NamespacePage = await self.call(
            "kv/namespaces",
            gathered(
                {},
                {
                    "namespace": namespace,
                    "limit": limit,
                    "cursor": cursor,
                    "consistency": consistency,
                },
            ),
        )
        return result

    async def kv_mget(
        self,
        *,
        keys: Sequence[EntryAddress],
        consistency: Optional[Consistency] = None,
    ) -> EntryList:
        """Returns several entries, all read from the same state. Missing entries are null.

        Arguments:

        - keys: Namespaces and keys of the entries to read.
        - consistency: Consistency of the read.
        """
        result: EntryList = await self.call(
            "kv/mget",
            gathered(
                {
                    "keys": keys,
                },
                {
                    "consistency": consistency,
                },
            ),
        )
        return result

    async def kv_set(
        self,
        *,
        namespace: Namespace,
        key: Key,
        value: Any,
        actor: Optional[Actor] = None,
        cas: Optional[Version] = None,
        expires_at: Optional[UnixMillis] = None,
        ttl_ms: Optional[Duration] = None,
    ) -> Entry:
        """Creates or replaces an entry.

        With a `cas` of 1 or more, the call is safe to retry: it takes effect at most once, because it increases the version. With
        `cas: 0`, a retry can take effect again if the new entry has been deleted or has expired in the meantime.

        Arguments:

        - value: Value of the entry: any JSON.
        - actor: Name recorded as the author of the change.
        - cas: Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`.
        - expires_at: Expiry time in Unix milliseconds. If it is in the past, the entry expires immediately.
        - ttl_ms: Time to live in milliseconds, starting when the leader accepts the write.
        """
        result: Entry = await self.call(
            "kv/set",
            gathered(
                {
                    "namespace": namespace,
                    "key": key,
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
        return result

    async def kv_delete(
        self,
        *,
        namespace: Namespace,
        key: Key,
        actor: Optional[Actor] = None,
        cas: Optional[Version] = None,
    ) -> DeleteResult:
        """Deletes an entry. Succeeds if the entry does not exist. With `cas`, the call is safe to retry: it takes effect at most once.

        Arguments:

        - actor: Name recorded as the author of the change.
        - cas: Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`.
        """
        result: DeleteResult = await self.call(
            "kv/delete",
            gathered(
                {
                    "namespace": namespace,
                    "key": key,
                },
                {
                    "actor": actor,
                    "cas": cas,
                },
            ),
        )
        return result

    async def kv_batch(
        self,
        *,
        operations: Sequence[Operation],
        actor: Optional[Actor] = None,
    ) -> BatchResult:
        """Executes several operations atomically. If one fails, none takes effect.

        The call is safe to retry if it contains a `set` or `delete` with a `cas` of 1 or more: it then takes effect at most once. A
        `check` is not sufficient, because the batch may leave the checked entry unchanged.

        Arguments:

        - operations: Operations in the order of their execution.
        - actor: Name recorded as the author of the changes.
        """
        result: BatchResult = await self.call(
            "kv/batch",
            gathered(
                {
                    "operations": operations,
                },
                {
                    "actor": actor,
                },
            ),
        )
        return result

    async def watch_subscribe(
        self,
        *,
        namespace: Namespace,
        since_revision: Optional[Revision] = None,
        cluster_id: Optional[ClusterId] = None,
    ) -> Subscribed:
        """Subscribes to the changes in a namespace and the namespaces below it. After the response, each change is sent exactly once,
        in order, as `watch/change`: with `sinceRevision`, first those after that revision, then new ones.

        A connection has one subscription per namespace; subscribing again restarts it. A change covered by several subscriptions is
        sent once for each. Subscriptions end with their connection.

        Arguments:

        - namespace: Namespace to watch, including the namespaces below it.
        - since_revision: Revision of the last change that the client knows. Fails with `COMPACTED` if later changes are no longer available.
        - cluster_id: Cluster that `sinceRevision` comes from. If the node belongs to another cluster, the call fails with `COMPACTED`.
        """
        result: Subscribed = await self.call(
            "watch/subscribe",
            gathered(
                {
                    "namespace": namespace,
                },
                {
                    "sinceRevision": since_revision,
                    "clusterId": cluster_id,
                },
            ),
        )
        return result

    async def watch_unsubscribe(
        self,
        *,
        namespace: Namespace,
    ) -> Unsubscribed:
        """Ends the subscription to a namespace. Changes may still arrive before the response, but not after it.

        Arguments:

        - namespace: Namespace of the subscription.
        """
        result: Unsubscribed = await self.call(
            "watch/unsubscribe",
            {
                "namespace": namespace,
            },
        )
        return result

    async def cluster_status(
        self,
        *,
        consistency: Optional[Consistency] = None,
    ) -> ClusterStatus:
        """Returns the status of the node and its cluster. With `consistency: "linearizable"`, the leader responds.

        Arguments:

        - consistency: Consistency of the read.
        """
        result: ClusterStatus = await self.call(
            "cluster/status",
            gathered(
                {},
                {
                    "consistency": consistency,
                },
            ),
        )
        return result

    async def cluster_join(
        self,
        *,
        node_id: NodeId,
        address: Address,
        learner: Optional[bool] = None,
    ) -> ClusterStatus:
        """Adds a node to the cluster. The response is sent once the change is committed. The node may become a voter later.

        Arguments:

        - node_id: ID of the node.
        - address: Address at which the other nodes reach it.
        - learner: If true, the node never votes. Otherwise it becomes a voter as soon as it has caught up.
        """
        result: ClusterStatus = await self.call(
            "cluster/join",
            gathered(
                {
                    "nodeId": node_id,
                    "address": address,
                },
                {
                    "learner": learner,
                },
            ),
        )
        return result

    async def cluster_remove(
        self,
        *,
        node_id: NodeId,
    ) -> ClusterStatus:
        """Removes a node from the cluster. The response is sent once the change is committed.

        Arguments:

        - node_id: ID of the node to remove.
        """
        result: ClusterStatus = await self.call(
            "cluster/remove",
            {
                "nodeId": node_id,
            },
        )
        return result

    async def cluster_transfer(
        self,
        *,
        node_id: Optional[NodeId] = None,
    ) -> ClusterStatus:
        """Transfers leadership to another node. The response is sent once that node is the leader.

        Arguments:

        - node_id: ID of the new leader, which must be a voter. By default the voter with the most complete log.
        """
        result: ClusterStatus = await self.call(
            "cluster/transfer",
            gathered(
                {},
                {
                    "nodeId": node_id,
                },
            ),
        )
        return result
