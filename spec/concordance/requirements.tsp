using Protocol;

namespace Concordance;

/** Entries, namespaces, REST, `/stream`, clusters and backups. */
@requirements("concordance")
enum StoreRules {
  /** The version of an entry starts at 1 and rises by 1 with each write of its key, also across delete and re-creation. */
  `CC-VERSION-1`,

  /** Every applied write batch has a higher revision than all before it. */
  `CC-REVISION-1`,

  /**
   * A write whose `cas` is not the current version is `CAS_CONFLICT` with `currentVersion`, and changes nothing; `cas: 0`
   * means that there must be no entry.
   */
  `CC-CAS-1`,

  /** An entry is never returned after its `expiresAt`, and its removal is a change `expire`. */
  `CC-EXPIRY-1`,

  /** A prefix of namespaces matches by segment: `tenant:acme` covers `tenant:acme/settings`, never `tenant:acme2`. */
  `CC-NAMESPACE-1`,

  /** Namespace, key, value and batch are taken at their limit and refused one above it. */
  `CC-LIMIT-1`,

  /** Every parameter and every field is held to its documented type, range, length and pattern. */
  `CC-FIELD-1`,

  /** PUT, GET and DELETE write, read and remove an entry; GET has the version as `ETag`; a missing one is 404 `NOT_FOUND`. */
  `CC-REST-1`,

  /** GET of a namespace lists its entries by key, by prefix and in pages, with the revision they are of. */
  `CC-REST-2`,

  /**
   * POST `/batch` does all of its operations, or none, at one revision; `check` holds a batch to a version without
   * writing.
   */
  `CC-REST-3`,

  /** GET `/changes` returns what changed in a namespace after `since`, in order, and with `waitMs` waits for it. */
  `CC-REST-4`,

  /** `since` older than the kept change log is 410 `COMPACTED` with `compactedTo`. */
  `CC-REST-5`,

  /** Without a key, or with an unknown one, a call is 401 `UNAUTHORIZED`. */
  `CC-AUTH-1`,

  /** The agents' key reads; a write with it is 403 `READ_ONLY`. */
  `CC-AUTH-2`,

  /**
   * Errors are `{error: {code, message}}` with a documented code and its status; the message has no stack, path or secret.
   */
  `CC-ERROR-1`,

  /** A write that did not commit in time is `PROPOSAL_TIMEOUT`, and the message says that its outcome is unknown. */
  `CC-ERROR-2`,

  /** Every answer and notification has the documented shape, over REST with a documented status. */
  `CC-SHAPE-1`,

  /** `/health` and `/ready` answer without a key; `/ready` is 503 without a leader. */
  `CC-HEALTH-1`,

  /** GET `/metrics` is Prometheus text. */
  `CC-METRICS-1`,

  /** GET `/snapshot` is a consistent SQLite file of the whole state, with the full key alone. */
  `CC-SNAPSHOT-1`,

  /** GET `/snapshot` fails with 503 `NO_LEADER` unless a leader confirms the state of the node. */
  `CC-SNAPSHOT-2`,

  /**
   * The methods `kv/*` do over JSON-RPC 2.0 what REST does, with the documented numbers and the name of the code in
   * `data.code`.
   */
  `CC-STREAM-1`,

  /**
   * A frame that is no JSON is -32700, one that is no call -32600, an unknown method -32601, invalid parameters -32602;
   * the connection stays.
   */
  `CC-STREAM-2`,

  /** An answer carries the `id` of its call. */
  `CC-STREAM-3`,

  /** A binary frame breaks the protocol: the connection is closed with 4400. */
  `CC-STREAM-4`,

  /**
   * After `watch/subscribe` every change in the namespace comes as `watch/change`, in order, none twice, none lost, none
   * of another namespace.
   */
  `CC-WATCH-1`,

  /** With `sinceRevision` every change that was missed comes first. */
  `CC-WATCH-2`,

  /** `sinceRevision` older than the kept change log is -32006. */
  `CC-WATCH-3`,

  /** A quiet subscription is told its revision by `watch/progress` every `watchProgress`. */
  `CC-WATCH-4`,

  /** After `watch/unsubscribe` no change comes. */
  `CC-WATCH-5`,

  /** `subscriptionsPerConnection` subscriptions are taken, one more is `TOO_MANY_SUBSCRIPTIONS`. */
  `CC-WATCH-6`,

  /** Any node takes any request: a write by a follower is there when it is answered. */
  `CC-CLUSTER-1`,

  /** With `forward=false` a follower answers 307 to the same URL of the leader, over `/stream` -32001 with `data.leader`. */
  `CC-CLUSTER-2`,

  /** `/cluster/status` tells node, role, term, leader, indexes, revision and members. */
  `CC-CLUSTER-3`,

  /** Members are added, removed and made leader; one change at a time. */
  `CC-CLUSTER-4`,

  /** A write that was acknowledged survives `kill -9` of any minority, and of all nodes at once. */
  `CC-CLUSTER-5`,

  /** A linearizable read returns the last write that was acknowledged before it, on any node. */
  `CC-CLUSTER-6`,

  /** Without a leader a write is 503 `NO_LEADER` with `Retry-After`, over `/stream` -32007. */
  `CC-CLUSTER-7`,

  /**
   * A PUT or DELETE whose `If-Match` does not list the current `ETag` of the entry fails with 412
   * `PRECONDITION_FAILED` and `currentVersion`, and changes nothing. `*` matches any entry that exists.
   */
  `CC-CONDITION-1`,

  /** A PUT or DELETE whose `If-None-Match` lists the current `ETag`, or is `*` while the entry exists, fails in the same way. */
  `CC-CONDITION-2`,

  /** A GET or HEAD whose `If-None-Match` is `*` or lists the current `ETag`, weak or strong, is answered with 304, that `ETag` and no body. */
  `CC-CONDITION-3`,

  /** `cas` in the query of a PUT or GET is a condition like `cas` in the query of a DELETE. */
  `CC-CONDITION-4`,

  /** A condition that is neither `*` nor a list of entity tags fails with 400 `INVALID_REQUEST`, and changes nothing. */
  `CC-CONDITION-5`,

  /** `since` with the `clusterId` of another cluster fails with 410 `COMPACTED` for every revision, also over `/stream`. */
  `CC-CURSOR-1`,

  /** A DELETE with a JSON content type and no body deletes like one without the content type. */
  `CC-HTTP-1`,

  /** A request that offers an upgrade to another protocol than WebSocket, such as `h2c`, is answered as if it did not. */
  `CC-HTTP-2`,

  /**
   * GET `/namespaces` and `kv/namespaces` list, in order and in pages, exactly those namespaces that have an entry and that `namespace`
   * covers by whole segments.
   */
  `CC-NAMESPACES-1`,
}
