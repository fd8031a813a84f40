using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Concordance;

/** Current role of a node in the Raft protocol. */
enum NodeRole {
  /** Follows the leader, or waits for one. */
  follower,

  /** Asks other nodes whether they would vote for it, before it starts an election. */
  pre_candidate,

  /** Stands for election. */
  candidate,

  /** Leads the cluster: accepts writes and replicates them. */
  leader,
}

/** Kind of membership in the cluster. */
enum MemberRole {
  /** Takes part in elections and counts towards the majority that commits writes. */
  voter,

  /** Receives the log and becomes a voter as soon as it has caught up. */
  joining,

  /** Receives the log but never votes. */
  learner,
}

/** A member of the cluster, as seen by the node that answers. */
model ClusterMember {
  nodeId: NodeId;

  /** Address at which the other nodes reach it. */
  address: Address;

  /** True if the role is `voter`. */
  voter: boolean;

  role: MemberRole;

  /** Index up to which its log matches the leader's. Null if unknown; only the leader knows it for other nodes. */
  matchIndex: Count | null;

  /** Milliseconds since the last message from it. Null if unknown. */
  lastContactMs: Count | null;
}

/** Status of a node and its view of the cluster. */
model ClusterStatus {
  clusterId: ClusterId;

  /** ID of the node that the status describes. */
  nodeId: NodeId;

  /** Role of this node. */
  role: NodeRole;

  /** Current Raft term. Increases with every election. */
  term: Count;

  /** ID of the current leader. Null if the node knows of none. */
  leader: NodeId | null;

  /** Index of the last committed log entry. */
  commitIndex: Count;

  /** Index of the last log entry that has been applied to the state. */
  appliedIndex: Count;

  /** Revision of the node's state. */
  revision: Revision;

  /** Members of the cluster, in the order in which they joined. */
  members: ClusterMember[];

  /** Reason why the node serves no entries, with the remedy. Absent if it does. */
  problem?: ErrorMessage;

  /**
   * Time by which the clock of the node's machine is ahead of the time of the store, in milliseconds. Negative if it is behind. The node
   * warns in its log from one second on.
   */
  clockDifferenceMs: safeint;

  /** Reason why the node rejects its current TLS files. It uses the previous ones, and would not start again. Absent if they are valid. */
  tlsProblem?: ErrorMessage;
}

/** Request for adding a node to the cluster, or for changing the address of a member. */
model NewMember {
  /** ID of the node. */
  nodeId: NodeId;

  /** Address at which the other nodes reach it. */
  address: Address;

  /** If true, the node never votes. Otherwise it becomes a voter as soon as it has caught up. */
  learner?: boolean = false;
}

/** Request for removing a node from the cluster. */
model FormerMember {
  /** ID of the node to remove. */
  nodeId: NodeId;
}

/** Request for transferring leadership. */
model Successor {
  /** ID of the new leader, which must be a voter. By default the voter with the most complete log. */
  nodeId?: NodeId;
}

/** The change was made. The body contains the resulting status. */
model ClusterChanged {
  @statusCode _: 200;

  @body body: ClusterStatus;
}

@route("/api/v1/cluster")
@tag("Cluster")
interface Cluster {
  /** Returns the status of the node and its cluster. With `consistency=linearizable`, the leader responds. */
  @summary("Returns the cluster's status")
  @get
  @route("/status")
  @access(Access.read)
  @raises(ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER)
  status(...ReadRequest): ClusterStatus | Failure;

  /** Adds a node to the cluster. The response is sent once the change is committed. The node may become a voter later. */
  @post
  @route("/join")
  @access(Access.write)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.TOO_LARGE, ErrorCode.READ_ONLY, ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER,
    ErrorCode.PROPOSAL_TIMEOUT, ErrorCode.CHANGE_PENDING
  )
  join(...ForwardedRequest, @body body: NewMember): ClusterChanged | Failure;

  /** Removes a node from the cluster. The response is sent once the change is committed. */
  @post
  @route("/remove")
  @access(Access.write)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.TOO_LARGE, ErrorCode.READ_ONLY, ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER,
    ErrorCode.PROPOSAL_TIMEOUT, ErrorCode.CHANGE_PENDING, ErrorCode.UNKNOWN_MEMBER, ErrorCode.LAST_VOTER
  )
  remove(...ForwardedRequest, @body body: FormerMember): ClusterChanged | Failure;

  /** Transfers leadership to another node. The response is sent once that node is the leader. */
  @post
  @route("/transfer")
  @access(Access.write)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.TOO_LARGE, ErrorCode.READ_ONLY, ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER,
    ErrorCode.PROPOSAL_TIMEOUT, ErrorCode.CHANGE_PENDING, ErrorCode.UNKNOWN_MEMBER, ErrorCode.TRANSFER_FAILED
  )
  transfer(...ForwardedRequest, @body body: Successor): ClusterChanged | Failure;
}
