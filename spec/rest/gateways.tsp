using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata(
  "Gateways",
  #{ description: "The gateways that serve the same data, what they own, and their takeovers." }
)
namespace Diminuendo;

/** ID of a gateway. Each start of its process has a new one. */
scalar GatewayId extends Uuid;

/** State of a running gateway. */
enum GatewayState {
  /** Accepts connections and new work. */
  serving,

  /** Accepts no new work, and exits when its running turns have ended. */
  draining,

  /** Has missed its heartbeats. Unless it recovers within `TAKEOVER_TIME` of the last one, the others take over what it owns. */
  silent,
}

/** Identifies a gateway for programs and for people. */
model GatewayReference {
  id: GatewayId;

  /** Host name and public port, for example `gateway-1:8080`. A later gateway can have the same name. */
  name: string;
}

/** Number of the things of one kind that a gateway owns. */
model ClaimCount {
  /** Kind of the claims, for example `session`. New versions of the gateway add kinds. */
  kind: string;

  /** Number of claims; at least 1. */
  count: Count;
}

/**
 * Work of a gateway in a cluster: a `front` serves clients, a `worker` runs sessions, `all` does both. Later versions may add others. The
 * public port of a worker serves only `/health`, `/ready` and `/metrics`.
 *
 * - A resumable upload continues at any front. The front that gets its last request needs room for the whole file.
 * - An export runs on any gateway, which needs room for the archive and two sessions.
 * - While the bucket is unavailable, requests for uploads, skills and exports fail with `OBJECTS_UNAVAILABLE`, and their jobs are retried.
 * - A preview returns status 503 while its worker does not answer, and 410 once its session has moved.
 * - A sign-out of an agent or a revoked host applies to all workers before the request is answered, with a wait of at most 10 seconds. A
 *   worker that was down removes its copies when it starts.
 * - A worker removes its copy of a session after `workspaceIdle`, or when the session has changed elsewhere.
 *
 * An export loads each session that has a repository on a worker, to take a checkpoint. If no worker fits, the archive has the session's
 * files, and the export reports if their repository is incomplete. An editor that provides files or terminals by ACP loses them when its
 * front ends. An AG-UI run is not stopped by that, even with `whenDisconnected`.
 */
union GatewayRole {
  string,
  "all",
  "front",
  "worker",
}

/** Turns that a further worker with certain labels would start. */
model WaitingTurnCount {
  /** Labels of their agent and their repository, sorted. */
  labels: WorkerLabel[];

  /** Number of turns; at least 1. */
  count: Count;
}

/** Capacity and load of a gateway of a cluster, as of its last heartbeat. */
model GatewayLoad {
  /** Maximum number of agents that it runs at once; 0 for a front. */
  slots: Count;

  /** Number of slots that are not free for a further turn. */
  usedSlots: Count;

  /** Turns of its sessions that wait for a worker or a slot, ordered by labels. */
  waitingTurns: WaitingTurnCount[];
}

/** A running gateway. */
model GatewayStatus {
  ...GatewayReference;

  /** URL at which other gateways reach it. Null for a gateway without `DATABASE_URL`, which has its data to itself. */
  address: string | null;

  /** Version of the program. */
  version: string;

  state: GatewayState;

  /** Time at which its process started. */
  startedAt: Instant;

  /** Time at which it last reported to the database that it is alive. The current time for a gateway without `DATABASE_URL`. */
  lastBeatAt: Instant;

  /** Numbers of its claims, ordered by kind. */
  owns: ClaimCount[];

  /** Number of the turns that it runs. Absent if the gateway does not answer. */
  runningTurns?: Count;

  /** Absent for a gateway without `DATABASE_URL`. */
  role?: GatewayRole;

  /** Its `WORKER_LABELS`. Absent for a gateway without `DATABASE_URL`. */
  labels?: WorkerLabel[];

  /** Absent for a gateway without `DATABASE_URL`, and for one that is starting. */
  load?: GatewayLoad;

  /** Sessions with changes that are only on its disk, because the bucket fails; the first 1,000 by ID. Absent if there are none. */
  unstoredSessions?: SessionId[];

  /** True if `DRAIN_TIME` is over, and it keeps running because of `unstoredSessions`; absent otherwise. */
  isDrainBlocked?: boolean;

  /**
   * Whether the drain of a gateway without `DATABASE_URL` is complete. The gateway then exits within 2 seconds, so poll more often than
   * that. Absent in a cluster, where the takeovers show how a gateway has ended.
   */
  isDrained?: boolean;
}

/** A page of running gateways, ordered by name. */
model GatewayPage is Page<GatewayStatus>;

/** Something that only one gateway works on at a time. */
model ClaimSubject {
  /** Kind, for example `session`. New versions of the gateway add kinds. */
  kind: string;

  /** Identifies it among those of its kind; for a session, the session's ID. */
  id: string;

  /** Null if it belongs to no tenant. */
  tenantId: TenantId | null;
}

/** Something that a gateway owns. A session that nobody has used for a minute has no owner. */
model GatewayClaim {
  ...ClaimSubject;

  /** The gateway that owns it. */
  owner: GatewayReference;
}

/** A page of claims, ordered by kind and ID. */
model GatewayClaimPage is Page<GatewayClaim>;

/** Way in which a gateway ended. */
enum TakeoverCause {
  /** It stopped sending heartbeats, for example because it was killed or lost the database. */
  lost,

  /** It was shut down or drained. */
  left,
}

/** A gateway that has taken over claims of another one. */
model TakeoverReceiver {
  ...GatewayReference;

  /** Number of claims that it has taken over. */
  count: Count;
}

/** The end of a gateway, after which others have taken over what it owned. */
model Takeover {
  /** The gateway that has ended. */
  gateway: GatewayReference;

  cause: TakeoverCause;

  /** Time at which the gateway last reported that it was alive. */
  lastBeatAt: Instant;

  /** Time from which the gateway could no longer write. */
  endedAt: Instant;

  /** Gateways that have taken over its claims, ordered by name. Empty if it owned nothing that had to continue. */
  receivers: TakeoverReceiver[];

  /** Sessions with changes that are still only on its disk; the first 1,000 by ID. Absent if there are none. */
  unstoredSessions?: SessionId[];
}

/** A page of takeovers, newest first. */
model TakeoverPage is Page<Takeover>;

/** Something that has changed its owner in a takeover. */
model TakeoverMove {
  ...ClaimSubject;

  /** The gateway that has taken it over. */
  to: GatewayReference;

  /** Time at which it was taken over. */
  movedAt: Instant;
}

/** A page of the moves of a takeover, ordered by kind and ID. */
model TakeoverMovePage is Page<TakeoverMove>;

/**
 * The gateways that serve the same data, for operators. Without `DATABASE_URL` there is one. A cluster differs from a single gateway in
 * these ways:
 *
 * - If the owner of a session fails during a request, the cluster repeats reads, requests with an `Idempotency-Key`, and turns with a
 *   `clientTurnId`. Other requests fail with `OUTCOME_UNKNOWN`. A request whose key a lost gateway holds fails with `CONFLICT` and
 *   `retryAfterMs` until the takeover, and the SDKs repeat it.
 * - While PostgreSQL is unavailable, requests that have not begun fail with `INTERNAL` after 30 to 60 seconds.
 * - Rate limits hold for all gateways together, except while PostgreSQL is unavailable. A failover begins a new minute, and `roomsPerHour`
 *   starts again when the rooms move. Each gateway counts the default limits for REST by itself, and also the limits on running jobs,
 *   exports and open databases.
 * - A session whose turn only streams text does not move up in lists.
 */
@tag("Gateways")
interface Gateways {
  /** Lists the running gateways. */
  @get
  @route("/api/v1/gateways")
  @forOperators
  list(...PageRequest): GatewayPage | Problem;

  /** Returns a running gateway. Fails with `NOT_FOUND` once it has ended. */
  @get
  @route("/api/v1/gateways/{gatewayId}")
  @forOperators
  @raises(ErrorCode.NOT_FOUND)
  read(@path gatewayId: GatewayId): GatewayStatus | Problem;

  /**
   * Shuts a gateway down after its running turns have ended. Its `/ready` fails at once, and it starts no further turn. Its clients receive
   * `server_shutdown` and resume at other gateways; without others they stay connected until the end. Turns that still run after
   * `DRAIN_TIME` end as in a shutdown. A gateway keeps running while it has `unstoredSessions`. A drain cannot be cancelled. Fails with
   * `CONFLICT` if the gateway does not answer.
   */
  @summary("Drains a gateway")
  @post
  @route("/api/v1/gateways/{gatewayId}/drain")
  @forOperators
  @raises(ErrorCode.NOT_FOUND, ErrorCode.CONFLICT)
  drain(
    @path gatewayId: GatewayId,

    /** Lets the gateway exit although it has `unstoredSessions`. Also applies to a drain that has begun. */
    @query acceptLoss?: boolean,

    ...IdempotentRequest,
  ): {
    @statusCode _: 202;
    @body body: GatewayStatus;
  } | Problem;

  /** Lists the claims of the gateways. */
  @get
  @route("/api/v1/claims")
  @forOperators
  listClaims(
    ...PageRequest,

    /** The owner. All gateways by default. */
    @query gatewayId?: GatewayId,

    /** Kind of the claims, for example `session`. All by default. */
    @query
    @pattern("^[a-z][a-z-]{0,63}$")
    kind?: string,
  ): GatewayClaimPage | Problem;

  /** Lists the gateways that have ended recently, with those that took over from them. */
  @summary("Lists takeovers")
  @get
  @route("/api/v1/takeovers")
  @forOperators
  listTakeovers(...PageRequest): TakeoverPage | Problem;

  /** Lists what other gateways have taken over from one that has ended. The list of a running gateway is empty. */
  @summary("Lists what a takeover has moved")
  @get
  @route("/api/v1/takeovers/{gatewayId}/moves")
  @forOperators
  @raises(ErrorCode.NOT_FOUND)
  listMoves(@path gatewayId: GatewayId, ...PageRequest): TakeoverMovePage | Problem;
}
