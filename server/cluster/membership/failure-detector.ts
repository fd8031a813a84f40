/*
 * Decides when a gateway declares another one gone, and until when its own agents may work. Pure: times are milliseconds on the
 * monotonic clock of one gateway, and are never compared with those of another.
 *
 * A gateway holds its agents two thirds of its takeover time after it has sent its last stored heartbeat. Another gateway sees that
 * heartbeat only after it was sent, waits for the whole takeover time, and names the heartbeat in its accusation, which fails if there is a
 * newer one. So the agents are held first unless one clock runs half as fast again as the other.
 */

/** The last heartbeat of a gateway. */
export interface Heartbeat {
  readonly id: string;
  readonly count: number;
  readonly takeoverMs: number;
}

/** Knowledge of a gateway about the heartbeats of the others. */
export interface DetectorState {
  /** Time of the last response of the database. */
  readonly answeredAt: number;
  /** By gateway: its last heartbeat, and the time since which no newer one was seen. */
  readonly seen: ReadonlyMap<string, { readonly count: number; readonly since: number }>;
}

/** The response to a heartbeat of this gateway. */
export interface HeartbeatResult {
  readonly sentAt: number;
  readonly receivedAt: number;
  /** Of all other gateways that are not gone. */
  readonly heartbeats: readonly Heartbeat[];
}

export interface DetectorStep {
  readonly watch: DetectorState;
  /** Gateways to declare gone, unless they have a newer heartbeat by then. */
  readonly accused: readonly Heartbeat[];
  /** Gateways that have become gone since the last response. */
  readonly gone: readonly string[];
}

const MAX_INTERVAL_MS = 500;

/** Returns the time between two heartbeats. */
export function heartbeatInterval(takeoverMs: number): number {
  return Math.min(takeoverMs / 12, MAX_INTERVAL_MS);
}

/** Returns the time until which agents may work. @param sentAt time at which the last stored heartbeat was sent */
export function worksUntil(sentAt: number, takeoverMs: number): number {
  return sentAt + (takeoverMs * 2) / 3;
}

/** Returns the time after which the response to a heartbeat counts as lost. */
export function answerTime(takeoverMs: number): number {
  return takeoverMs / 3;
}

/**
 * Whether a gateway may let the agents in an agent host of its predecessor work again. A permit counts for the whole agent host.
 *
 * @param inherited sessions whose claims have passed from the predecessor to this gateway, without another owner in between
 */
export function mayContinue(agents: readonly { sessionId: string; isRunning?: boolean }[], inherited: ReadonlySet<string>): boolean {
  const others = agents.filter(({ sessionId }) => !inherited.has(sessionId));
  return others.length < agents.length && others.every(({ isRunning }) => isRunning === false);
}

export function startDetector(now: number): DetectorState {
  return { answeredAt: now, seen: new Map() };
}

/** Returns the knowledge after a response, and what follows from it. */
export function answered(watch: DetectorState, { sentAt, receivedAt, heartbeats }: HeartbeatResult): DetectorStep {
  const seen = new Map<string, { count: number; since: number }>();
  const accused: Heartbeat[] = [];
  for (const heartbeat of heartbeats) {
    const known = watch.seen.get(heartbeat.id);
    // After a failover of the database, nobody has sent a heartbeat. Time counts only while this gateway could send heartbeats itself.
    const isSteady = receivedAt - watch.answeredAt <= answerTime(heartbeat.takeoverMs);
    const since = isSteady && known?.count === heartbeat.count ? known.since : receivedAt;
    seen.set(heartbeat.id, { count: heartbeat.count, since });
    if (sentAt - since >= heartbeat.takeoverMs) accused.push(heartbeat);
  }
  return { watch: { answeredAt: receivedAt, seen }, accused, gone: [...watch.seen.keys()].filter((id) => !seen.has(id)) };
}
