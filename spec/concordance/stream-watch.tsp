using Protocol;

namespace Concordance;

/**
 * Subscribes to the changes in a namespace and the namespaces below it. After the response, each change is sent exactly once,
 * in order, as `watch/change`: with `sinceRevision`, first those after that revision, then new ones.
 *
 * A connection has one subscription per namespace; subscribing again restarts it. A change covered by several subscriptions is
 * sent once for each. Subscriptions end with their connection.
 */
@rpcMethod("watch/subscribe")
@chapter("Watching")
@returns(Subscribed)
@access(Access.read)
@repeatable(Repeat.read)
@raises(ErrorCode.COMPACTED, ErrorCode.NO_LEADER, ErrorCode.TOO_MANY_SUBSCRIPTIONS)
model WatchSubscribeParams {
  /** Namespace to watch, including the namespaces below it. */
  `namespace`: Namespace;

  /** Revision of the last change that the client knows. Fails with `COMPACTED` if later changes are no longer available. */
  sinceRevision?: Revision;

  /** Cluster that `sinceRevision` comes from. If the node belongs to another cluster, the call fails with `COMPACTED`. */
  clusterId?: ClusterId;
}

/** Result of subscribing to a namespace. */
model Subscribed {
  /** Changes with higher revisions will be sent. With `sinceRevision`, the changes up to this revision are sent first. */
  revision: Revision;

  /** Cluster that the revision belongs to. Pass it with `sinceRevision`. */
  clusterId: ClusterId;
}

/** Ends the subscription to a namespace. Changes may still arrive before the response, but not after it. */
@rpcMethod("watch/unsubscribe")
@chapter("Watching")
@returns(Unsubscribed)
@access(Access.read)
@repeatable(Repeat.read)
model WatchUnsubscribeParams {
  /** Namespace of the subscription. */
  `namespace`: Namespace;
}

/** Result of ending a subscription. */
model Unsubscribed {
  /** False if there was no subscription to the namespace. */
  unsubscribed: boolean;
}

/** Reports a change in a subscribed namespace. */
@rpcNotification("watch/change")
@chapter("Watching")
model WatchChange {
  /** Namespace of the subscription that the change is sent for. */
  subscription: Namespace;

  ...Change;
}

/**
 * Reports the revision up to which all changes of a subscription have been sent. It is sent after `watchProgress` without a
 * change, and before old changes are discarded, so that the revision known to a client does not become too old to resume from.
 */
@rpcNotification("watch/progress")
@chapter("Watching")
model WatchProgress {
  /** Namespace of the subscription. */
  `namespace`: Namespace;

  /** Pass it as `sinceRevision` when subscribing again after a lost connection. */
  revision: Revision;
}
