import { setImmediate, setTimeout } from "node:timers/promises";
import { serializeActivitySynced, serializeSessionActivity } from "../../../generated/gateway/serializers.ts";
import type { Session } from "../../../generated/gateway/types.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import type { Person } from "../../core/request/membership.ts";
import { isReader, readersOf } from "../../core/request/session-access.ts";
import { type ActivityReader, type Broadcaster, subscriberUserId } from "../log/broadcaster.ts";
import {
  type ActiveSession,
  type Activity,
  type ActivityQuery,
  committedActivity,
  idleActivity,
  isAtWork,
  queryActivities,
} from "../runtime/session-activity.ts";
import type { ActivityReport, SessionHooks } from "../session-hooks.ts";
import type { SessionDirectory } from "./session-directory.ts";
import type { SessionList } from "./session-list.ts";

export interface ActivityFeedOptions {
  broadcaster: Broadcaster;
  directory: Pick<SessionDirectory, "ofTenant" | "loaded">;
  list: Pick<SessionList, "page" | "landing">;
  hooks: Pick<SessionHooks, "remoteSessions">;
}

/** A session in memory, as another gateway has reported it, or as stored. Null stands for `activity_synced`. */
type Entry = ActiveSession | ActivityReport | Session | null;

/** Sessions that a reader still has to receive before it receives live changes, by ID. */
type Backlog = Map<string, Entry>;

/** Number of sessions that are sent at once. */
const BATCH = 50;
/** Minimum time between two reports of a tenant's changes, in ms. Changes in between are reported together. */
const PACE_MS = 25;

/**
 * Reports the activity of sessions to everyone who can see them and watches it. Each report contains the committed state of a session as
 * a whole, so that later reports replace earlier ones. A slow reader receives only the latest one of each session.
 */
export class ActivityFeed {
  readonly #options: ActivityFeedOptions;
  /** Changed sessions by tenant, while they are being reported. */
  readonly #changed = new Map<string, Set<ActiveSession>>();
  /** Readers that are receiving the current state, or have fallen behind. */
  readonly #backlogs = new Map<ActivityReader, Backlog>();
  /** Sessions deleted while there are backlogs, which may still contain them. */
  readonly #deleted = new Set<string>();

  constructor(options: ActivityFeedOptions) {
    this.#options = options;
  }

  /** Call after the activity of a session has changed. */
  changed(tenantId: string, session: ActiveSession): void {
    const due = this.#changed.get(tenantId);
    if (due !== undefined) {
      due.add(session);
    } else if (this.#options.broadcaster.watchers(tenantId).size > 0 || this.#options.hooks.remoteSessions()?.isWatched(tenantId)) {
      const changed = new Set([session]);
      this.#changed.set(tenantId, changed);
      void this.#report(tenantId, changed);
    }
  }

  /** Call before the deletion of a session is announced. No report of it follows. */
  deleted(tenantId: string, sessionId: string): void {
    this.deletedElsewhere(sessionId);
    this.#options.hooks.remoteSessions()?.deleted(tenantId, sessionId);
  }

  /** Like `deleted`, for a session of another gateway. */
  deletedElsewhere(sessionId: string): void {
    if (this.#backlogs.size > 0) this.#deleted.add(sessionId);
  }

  /** Passes the reports of another gateway on to the watchers. */
  received(tenantId: string, reports: readonly ActivityReport[]): void {
    this.#deliver(tenantId, reports, reports);
  }

  /** Returns the selected activities of a tenant on all gateways, sorted by ID. @throws GatewayError OWNER_UNAVAILABLE */
  async query(tenantId: string, query: ActivityQuery): Promise<Activity[]> {
    const elsewhere = (await this.#options.hooks.remoteSessions()?.activities(tenantId, query)) ?? [];
    const here = await queryActivities(await this.#options.directory.ofTenant(tenantId), query);
    // A session that moves may be in both.
    const byId = new Map([...elsewhere, ...here].map((activity) => [activity.session.id, activity]));
    return [...byId.values()].sort((left, right) => (left.session.id < right.session.id ? -1 : 1)).slice(0, query.count);
  }

  /**
   * Sends the current state to a reader, then live changes. A further call starts again.
   *
   * @param recent number of idle sessions to send
   */
  async watch(tenantId: string, reader: ActivityReader, recent: number): Promise<void> {
    if (!this.#options.broadcaster.watchActivity(tenantId, reader)) return;
    const backlog: Backlog = new Map();
    this.#backlogs.set(reader, backlog);
    try {
      // Changes that were reported meanwhile are in the backlog, and any later change follows them.
      for (const [id, entry] of await this.#current({ tenantId, userId: subscriberUserId(reader) ?? "" }, recent))
        if (!backlog.has(id)) backlog.set(id, entry);
      backlog.set("", null);
      await this.#send(tenantId, reader, backlog);
    } catch (error) {
      if (this.#backlogs.get(reader) === backlog) this.unwatch(tenantId, reader);
      throw error;
    }
  }

  /** Ends the subscription of a reader. */
  unwatch(tenantId: string, reader: ActivityReader): void {
    this.#endBacklog(reader);
    this.#options.broadcaster.unwatchActivity(tenantId, reader);
  }

  /** Returns the sessions that wait, then the others at work, then the recent ones. A session may occur again. */
  async #current(caller: Person, recent: number): Promise<[string, Entry][]> {
    const { tenantId, userId } = caller;
    const { directory, list, hooks } = this.#options;
    const remote = hooks.remoteSessions();
    await remote?.watch(tenantId);
    const stored = recent === 0 ? [] : (await list.page(caller, { limit: recent, includeArchived: false })).sessions;
    // A held landing waits for a person, however old its session is.
    if (recent > 0 && stored.length === recent) stored.push(...(await list.landing(caller)));
    const elsewhere = (await remote?.activities(tenantId, { userId, including: stored.map(({ id }) => id) })) ?? [];
    const reports = new Map(elsewhere.map((activity) => [activity.session.id, activityReport(activity)]));
    const atWork = [
      ...(await directory.ofTenant(tenantId)).map((session) => ({ activity: session.activity(), entry: session })),
      ...elsewhere.map((activity) => ({ activity, entry: reports.get(activity.session.id) ?? null })),
    ].filter(({ activity }) => isAtWork(activity));
    atWork.sort((left, right) => Math.sign(right.activity.pendingCount) - Math.sign(left.activity.pendingCount));
    return [
      ...atWork.map(({ activity, entry }): [string, Entry] => [activity.session.id, entry]),
      ...stored.map((session): [string, Entry] => [session.id, reports.get(session.id) ?? session]),
    ];
  }

  /** Sends the backlog of a reader, at the reader's pace, until it is empty or replaced. */
  async #send(tenantId: string, reader: ActivityReader, backlog: Backlog): Promise<void> {
    for (;;) {
      await reader.drained();
      if (this.#backlogs.get(reader) !== backlog) return;
      const batch = [...backlog.entries().take(BATCH)];
      // Live changes follow at once, so none is lost.
      if (batch.length === 0) return this.#endBacklog(reader);
      for (const [id] of batch) backlog.delete(id);
      const reports = await encodeTogether(
        batch.map(([, session]) => session),
        (session) => this.#encode(tenantId, session),
      );
      if (this.#backlogs.get(reader) !== backlog) return;
      for (const report of reports) if (report !== null && !this.#deleted.has(report.sessionId)) deliverTo(reader, report);
      reader.flush();
    }
  }

  #endBacklog(reader: ActivityReader): void {
    this.#backlogs.delete(reader);
    if (this.#backlogs.size === 0) this.#deleted.clear();
  }

  async #encode(tenantId: string, session: Entry): Promise<ActivityReport | null> {
    if (session === null) return { sessionId: "", frame: textFrame(serializeActivitySynced({})), readers: null };
    if ("record" in session) return encode(session);
    if ("frame" in session) return session;
    // It may have changed since it was read.
    const loaded = await this.#options.directory.loaded(tenantId, session.id)?.catch(() => undefined);
    return loaded === undefined ? activityReport(idleActivity(session)) : encode(loaded);
  }

  async #report(tenantId: string, changed: Set<ActiveSession>): Promise<void> {
    await setImmediate();
    while (changed.size > 0) {
      const sessions = [...changed];
      changed.clear();
      const encoded = await encodeTogether(sessions, encode);
      const reports = sessions.flatMap(({ state }, index) => (state.closing === "deleted" ? [] : (encoded[index] ?? [])));
      this.#deliver(tenantId, reports, sessions);
      this.#options.hooks.remoteSessions()?.report(tenantId, reports);
      await setTimeout(PACE_MS);
    }
    this.#changed.delete(tenantId);
  }

  /** @param entries take the place of the reports in backlogs */
  #deliver(tenantId: string, reports: readonly ActivityReport[], entries: readonly (ActiveSession | ActivityReport)[]): void {
    for (const watcher of this.#options.broadcaster.watchers(tenantId)) {
      const backlog = this.#backlogs.get(watcher) ?? (watcher.isBehind ? this.#fallBehind(tenantId, watcher) : undefined);
      if (backlog !== undefined) {
        for (const entry of entries) backlog.set("record" in entry ? entry.record.id : entry.sessionId, entry);
      } else {
        for (const report of reports) deliverTo(watcher, report);
        watcher.flush();
      }
    }
  }

  /** Gathers the changes for a slow reader, and sends the latest state of each session once it has read the earlier ones. */
  #fallBehind(tenantId: string, reader: ActivityReader): Backlog {
    const backlog: Backlog = new Map();
    this.#backlogs.set(reader, backlog);
    void this.#send(tenantId, reader, backlog);
    return backlog;
  }
}

/** Every report passes here, so that nobody receives that of a session which is hidden from them. */
function deliverTo(reader: ActivityReader, { frame, readers }: ActivityReport): void {
  if (isReader(readers, subscriberUserId(reader))) reader.deliverMessage(frame);
}

function activityReport(activity: Activity): ActivityReport {
  return { sessionId: activity.session.id, frame: textFrame(serializeSessionActivity(activity)), readers: readersOf(activity.session) };
}

/**
 * Encodes several sessions. Those that change while others are being encoded are encoded again, so that no old state follows a new one
 * that was announced meanwhile.
 */
async function encodeTogether<Item extends Entry>(
  sessions: readonly Item[],
  encodeOne: (session: Item) => Promise<ActivityReport | null>,
): Promise<(ActivityReport | null)[]> {
  const versionOf = (session: Item) => (session !== null && "record" in session ? session.record.version : 0);
  const reports: (ActivityReport | null)[] = sessions.map(() => null);
  const versions = sessions.map(() => Number.NaN);
  for (;;) {
    const changed = [...sessions.entries()].filter(([index, session]) => versionOf(session) !== versions[index]);
    if (changed.length === 0) return reports;
    await Promise.all(
      changed.map(async ([index, session]) => {
        versions[index] = versionOf(session);
        reports[index] = await encodeOne(session);
      }),
    );
  }
}

/** Returns the report of a session once it is committed; null if the session is being deleted. */
async function encode(session: ActiveSession): Promise<ActivityReport | null> {
  const activity = await committedActivity(session);
  return activity === null ? null : activityReport(activity);
}
