import type { JournalData } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { maySee } from "../../core/request/session-access.ts";
import type { StoredEntry } from "../../core/storage/journal-entry.ts";
import { isInterimEnd } from "../../core/storage/projections/session-entries.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { textAt } from "../../core/util/objects.ts";
import type { MemberDirectory } from "../../identity/people/members/member-directory.ts";
import type { LandingStore } from "../../repositories/landings/landing-store.ts";
import { QUOTE_OPENING } from "../../repositories/landings/stored-landing.ts";
import type { ReviewStore } from "../../repositories/reviews/review-store.ts";
import type { BackgroundSessions } from "../../sessions/api/background/background-sessions.ts";
import type { Broadcaster } from "../../sessions/log/broadcaster.ts";
import { isReviewer } from "../../sessions/session-kinds.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { readSession } from "../../sessions/session-store.ts";
import type { DeliveryService } from "./delivery.ts";
import type { InboxFeed } from "./inbox/inbox-feed.ts";
import { closeItems, type InboxStore } from "./inbox/inbox-store.ts";
import { summarizeAfterDeletion, summarizeJob } from "./job-summary.ts";
import { type Notice, notify, withdrawNotice } from "./notice.ts";
import { recipientsOf } from "./recipients.ts";
import type { Reminders } from "./requests/reminders.ts";
import { routesOf } from "./routing.ts";
import type { NotificationSettingsStore } from "./settings-store.ts";

export interface JournalWatchOptions extends Pick<ModuleContext, "storage" | "gateways"> {
  readonly members: Pick<MemberDirectory, "read" | "list">;
  readonly broadcaster: Pick<Broadcaster, "participants">;
  readonly sessions: Pick<BackgroundSessions, "summary">;
  readonly settings: Pick<NotificationSettingsStore, "read">;
  readonly landings: Pick<LandingStore, "read" | "list" | "ofJob" | "approvedBy">;
  readonly reviews: Pick<ReviewStore, "read">;
  readonly inbox: InboxStore;
  readonly feed: InboxFeed;
  readonly delivery: Pick<DeliveryService, "clear">;
  readonly reminders: Reminders;
  /** Time after which a failed turn is reported, in ms. */
  readonly reminderMs: number;
}

/** Time for which the owner of a session may delay the notifications of a tenant, in ms. */
const OWNER_MS = 5000;

/** Texts of failed turns that people can do something about are in the session. */
const ENDINGS = { "turn.completed": "The agent has finished.", "turn.failed": "The turn has failed." } as const;

const LANDING_RESULTS = ["landing.held", "landing.landed", "landing.ready", "landing.stopped"];

/** The starts and ends of turns among the newest entries of a session, newest first. */
const RECENT_TURNS = `
  SELECT type, actor, data
  FROM (SELECT sequence, type, actor, data FROM journal WHERE subject = ? ORDER BY sequence DESC LIMIT 1000) AS recent
  WHERE type IN ('turn.started', 'turn.completed', 'turn.stopped', 'turn.failed') ORDER BY sequence DESC`;

type TurnEndData = Pick<JournalData["turn.completed"], "turnId" | "isEmpty"> & Pick<JournalData["turn.failed"], "pause">;

/** Returns the notification about the end of a turn. Pure. */
function endingText(type: keyof typeof ENDINGS, { isEmpty, pause }: TurnEndData): string {
  if (pause === "held") return "The session is paused until you continue it.";
  return isEmpty ? "The agent gave no answer." : ENDINGS[type];
}

/** A user to notify of the end of a turn, with the name of the session. */
type Addressee = Pick<Notice, "userId" | "title">;

/** Reads the journal of a tenant, and decides who is notified of what. */
export class JournalWatch {
  readonly #options: JournalWatchOptions;

  constructor(options: JournalWatchOptions) {
    this.#options = options;
  }

  /** Returns what follows from new entries. Reading them again has no further effect. */
  async read(tenantId: string, entries: readonly StoredEntry[]): Promise<Statement[]> {
    const statements: Statement[] = [];
    const absent = await this.#absentUsers(tenantId, entries);
    for (const entry of entries) {
      statements.push(...(await this.#follow(tenantId, entry, absent.get(entry.subject))));
      if (LANDING_RESULTS.includes(entry.type)) statements.push(...(await summarizeJob(this.#options, tenantId, entry)));
    }
    return statements;
  }

  /** Sends the changes of inboxes to their owners, as far as they are connected to this gateway. */
  async announce(tenantId: string, entries: readonly StoredEntry[]): Promise<void> {
    const { inbox, feed } = this.#options;
    for (const { type, subject, data } of entries) {
      if (type === "notification.created" || type === "notification.read") {
        const item = await inbox.find(tenantId, (JSON.parse(data) as JournalData["notification.read"]).itemId);
        if (item !== null) await feed.changed(tenantId, item);
      } else if (type === "notification.closed") {
        const { key } = JSON.parse(data) as JournalData["notification.closed"];
        for (const item of await inbox.about(tenantId, subject, key)) await feed.changed(tenantId, item);
      } else if (type === "notification.all_read") {
        await feed.severalChanged(tenantId, subject.slice("members/".length));
      }
    }
  }

  async #follow(tenantId: string, entry: StoredEntry, absent?: Addressee): Promise<readonly Statement[]> {
    const { type, subject, time, data: json } = entry;
    const { reminders } = this.#options;
    const data: unknown = JSON.parse(json);
    const idOf = (prefix: string) => subject.slice(prefix.length);
    const requestId = () => ({ sessionId: idOf("sessions/"), requestId: (data as JournalData["question.asked"]).requestId });
    switch (type as keyof JournalData) {
      case "question.asked":
      case "permission.asked":
        return reminders.asked(requestId(), time);
      case "question.answered":
      case "permission.answered":
        return reminders.answered(requestId(), time);
      case "turn.completed":
      case "turn.failed":
        return isInterimEnd(entry) ? [] : this.#workEnded(tenantId, entry, data as TurnEndData, absent);
      case "landing.held":
      case "landing.waiting":
        return [...(await this.#holdEnded(tenantId, entry)), ...(await this.#landingHeld(tenantId, entry))];
      case "landing.landed":
      case "landing.ready":
      case "landing.retried":
      case "landing.resumed":
      case "landing.approved":
      case "landing.rejected":
      case "landing.reviewer_chosen":
      case "landing.stopped":
        return this.#holdEnded(tenantId, entry);
      case "session.deleted":
        return (await this.#hasOpenLanding(tenantId, entry)) ? summarizeAfterDeletion(this.#options, tenantId, entry) : [];
      case "member.removed":
        return this.#approverRemoved(tenantId, idOf("members/"), entry);
      case "budget.reached":
        return this.#budgetReached(tenantId, subject, (data as JournalData["budget.reached"]).period, time);
      case "budget.exceeded":
        return this.#budgetExceeded(tenantId, subject, (data as JournalData["budget.exceeded"]).period, time);
      case "session.files_lost":
        return this.#filesLost(tenantId, subject, time, data as JournalData["session.files_lost"]);
      case "job.dead":
        return this.#jobDead(tenantId, subject, data as JournalData["job.dead"]);
      case "webhook.disabled":
        return this.#webhookDisabled(tenantId, subject, data as JournalData["webhook.disabled"], time);
      case "automation_run.cancelled":
      case "automation_run.failed":
        return this.#runEnded(tenantId, (data as JournalData["automation_run.cancelled"]).runId, time);
      case "notification.closed":
        return this.#closed(tenantId, subject, (data as JournalData["notification.closed"]).key);
      default:
        return [];
    }
  }

  /** Notifies of the real end of work. A failure is also reported while the session is open, because people leave pages open. */
  async #workEnded(tenantId: string, entry: StoredEntry, end: TurnEndData, absent?: Addressee): Promise<Statement[]> {
    const { type, subject, time } = entry;
    const notice = { text: endingText(type as keyof typeof ENDINGS, end), subject, key: end.turnId };
    const failed =
      type === "turn.failed" || end.isEmpty ? await this.#userOfFailure(tenantId, subject.slice("sessions/".length), end) : undefined;
    // A landing reports the results of its task, its repairs and their reviews itself, but not a pause.
    if ((failed ?? absent) !== undefined && end.pause === undefined && (await this.#isDuringLanding(tenantId, entry))) return [];
    if (failed === undefined) return absent === undefined ? [] : notify({ ...notice, ...absent, kind: "turnEnded" });
    if (failed.userId === absent?.userId) return notify({ ...notice, ...failed, kind: "turnEnded", secondKind: "turnFailed" });
    // Published conformance traces expect no `inbox_item` among the events that follow a failure.
    return notify({ ...notice, ...failed, kind: "turnFailed" }, time + this.#options.reminderMs);
  }

  /** Returns the user whose work has failed. The next turn of the queue may have started since, for another user. */
  async #userOfFailure(tenantId: string, sessionId: string, { turnId, pause }: TurnEndData): Promise<Addressee | undefined> {
    const session = await readSession(this.#options.storage, tenantId, sessionId);
    if (session === null) return undefined;
    // An automation reports the failure of its run itself. A fork of its session has the same metadata.
    if (pause === undefined && session.copiedSeq === 0 && "automation" in session.metadata) return undefined;
    const userId = (await this.#waitingUser(tenantId, sessionId, turnId)) ?? session.turnUser ?? session.createdBy;
    return { userId, title: session.name };
  }

  async #landingHeld(tenantId: string, { id: key, subject, data }: StoredEntry): Promise<Statement[]> {
    const held = JSON.parse(data) as JournalData["landing.held"];
    const landing = await this.#options.landings.read({ tenantId, landingId: held.landingId });
    const session = landing && (await readSession(this.#options.storage, tenantId, landing.sessionId));
    if (session === null || landing?.reason === undefined || landing.phase === "await_tasks") return [];
    // Chats would render the agent's words as markup.
    const text = `The landing ${landing.phase === "held" ? "is held" : "waits, and continues by itself"}. ${landing.message?.split(QUOTE_OPENING, 1)[0]}`;
    const recipients = await this.#recipientsOfHold(tenantId, session, held.approvedBy);
    return recipients.flatMap((userId) => notify({ userId, kind: "landingHeld", title: session.name, text, subject, key }));
  }

  #recipientsOfHold(tenantId: string, session: SessionRecord, approvedBy: string): Promise<readonly string[]> {
    const users = [approvedBy, session.createdBy].filter((userId) => maySee(userId, session));
    return recipientsOf(this.#options.members, tenantId, users, "session:write");
  }

  /** Passes on the holds of which only a removed member was notified. */
  async #approverRemoved(tenantId: string, userId: string, { sequence }: StoredEntry): Promise<Statement[]> {
    const statements: Statement[] = [];
    for (const { sessionId } of await this.#options.landings.approvedBy(tenantId, userId)) {
      const last = await this.#landingEntryBefore(tenantId, { subject: `sessions/${sessionId}`, sequence });
      if (last?.type === "landing.held") statements.push(...(await this.#landingHeld(tenantId, last)));
    }
    return statements;
  }

  async #holdEnded(tenantId: string, entry: StoredEntry): Promise<Statement[]> {
    const held = await this.#landingEntryBefore(tenantId, entry);
    if (held?.type !== "landing.held" && held?.type !== "landing.waiting") return [];
    const { approvedBy } = JSON.parse(held.data) as JournalData["landing.held"];
    const session = await readSession(this.#options.storage, tenantId, entry.subject.slice("sessions/".length));
    const recipients = session === null ? [] : await this.#recipientsOfHold(tenantId, session, approvedBy);
    return [...new Set([approvedBy, ...recipients])].flatMap((userId) => withdrawNotice({ subject: entry.subject, key: held.id, userId }));
  }

  async #isDuringLanding(tenantId: string, entry: StoredEntry): Promise<boolean> {
    const last = await this.#landingEntryBefore(tenantId, entry);
    if (last !== undefined) return !LANDING_RESULTS.includes(last.type);
    const session = await readSession(this.#options.storage, tenantId, entry.subject.slice("sessions/".length));
    if (session === null || !isReviewer(session)) return false;
    const review = await this.#options.reviews.read({ tenantId, reviewId: textAt(session.metadata, "review.reviewId") });
    return review?.landingId !== undefined;
  }

  async #hasOpenLanding(tenantId: string, entry: StoredEntry): Promise<boolean> {
    const last = await this.#landingEntryBefore(tenantId, entry);
    return last !== undefined && (last.type === "landing.held" || !LANDING_RESULTS.includes(last.type));
  }

  async #landingEntryBefore(
    tenantId: string,
    { subject, sequence }: Pick<StoredEntry, "subject" | "sequence">,
  ): Promise<StoredEntry | undefined> {
    const sql = "SELECT * FROM journal WHERE subject = ? AND sequence < ? AND type LIKE 'landing.%' ORDER BY sequence DESC LIMIT 1";
    return (await this.#options.storage.query<StoredEntry>({ kind: "registry", tenantId }, sql, [subject, sequence]))[0];
  }

  /** Withdraws the questions of a run that has ended before somebody has decided. */
  async #runEnded(tenantId: string, runId: string, time: number): Promise<Statement[]> {
    const subject = `automation-runs/${runId}`;
    const open = await this.#options.inbox.openApprovals(tenantId, subject);
    return open.flatMap(({ key }) => closeItems(subject, key, time));
  }

  /** Notifies whoever created a webhook, otherwise the owners of the tenant. */
  async #webhookDisabled(
    tenantId: string,
    subject: string,
    { owner, reason }: JournalData["webhook.disabled"],
    time: number,
  ): Promise<Statement[]> {
    const recipients = await recipientsOf(this.#options.members, tenantId, [owner], "session:read");
    const text = reason === "gone" ? "Its endpoint says that it is gone." : "Its endpoint has failed for three days.";
    const notice = { kind: "webhookDisabled", title: "Webhook", text, subject, key: String(time) } as const;
    return recipients.flatMap((userId) => notify({ ...notice, userId }));
  }

  async #closed(tenantId: string, subject: string, key: string): Promise<Statement[]> {
    const { inbox, delivery } = this.#options;
    const items = await inbox.about(tenantId, subject, key);
    return items.flatMap((item) => delivery.clear(item));
  }

  /** Looks up the sessions whose turns have ended, each once and all together. The keys are their subjects. */
  async #absentUsers(tenantId: string, entries: readonly StoredEntry[]): Promise<Map<string, Addressee | undefined>> {
    const subjects = new Set(entries.filter(({ type }) => type in ENDINGS).map(({ subject }) => subject));
    const find = async (subject: string) => [subject, await this.#absentUser(tenantId, subject.slice("sessions/".length))] as const;
    return new Map(await Promise.all([...subjects].map(find)));
  }

  /** Returns the user who started the last turn, if they want to be notified of its end and nobody has the session open. */
  async #absentUser(tenantId: string, sessionId: string): Promise<Addressee | undefined> {
    const { storage, broadcaster, settings } = this.#options;
    if (broadcaster.participants(sessionId).size > 0) return undefined;
    const session = await readSession(storage, tenantId, sessionId);
    const userId = session && (session.turnUser ?? (await this.#waitingUser(tenantId, sessionId)));
    if (session === null || userId === null) return undefined;
    const isWanted = await settings.read(tenantId, userId).then(
      ({ settings: chosen }) => routesOf("turnEnded", chosen, 0).length > 0,
      // The job reads them again.
      () => true,
    );
    return isWanted && !(await this.#isWatchedElsewhere(tenantId, sessionId)) ? { userId, title: session.name } : undefined;
  }

  /** Returns the user whose prompt has led to a turn, by default the last one; null if the agent has started it after a real end. */
  async #waitingUser(tenantId: string, sessionId: string, turnId?: string): Promise<string | null> {
    const rows = await this.#options.storage.query<Pick<StoredEntry, "type" | "actor" | "data">>(
      { kind: "registry", tenantId },
      RECENT_TURNS,
      [`sessions/${sessionId}`],
    );
    const start = rows.findIndex(
      ({ type, data }) => type === "turn.started" && (turnId === undefined || JSON.parse(data).turnId === turnId),
    );
    const earlier = start === -1 ? [] : rows.slice(start);
    const first = earlier.find((row) =>
      row.type === "turn.started" ? !row.actor.startsWith("agent:") : row.type === "turn.failed" || !isInterimEnd(row),
    );
    return first?.type === "turn.started" ? first.actor.replace(/^user:/, "") : null;
  }

  /** Whether a session that another gateway owns has subscribers. */
  async #isWatchedElsewhere(tenantId: string, sessionId: string): Promise<boolean> {
    const { gateways, sessions } = this.#options;
    if (!gateways.isCluster) return false;
    // If the owner does not answer at once, its subscribers have most likely missed the end of the turn.
    return sessions.summary({ tenantId, sessionId }, AbortSignal.timeout(OWNER_MS)).then(
      ({ isWatched }) => isWatched,
      () => false,
    );
  }

  /** Notifies the creator of a session and the user of its last turn. */
  async #filesLost(tenantId: string, subject: string, time: number, loss: JournalData["session.files_lost"]): Promise<Statement[]> {
    const session = await readSession(this.#options.storage, tenantId, subject.slice("sessions/".length));
    if (session === null) return [];
    const text =
      loss.lostEvents === undefined
        ? "The session has lost its worker. The latest changes to its files may be missing."
        : "The database of the session was missing or outdated. Events are lost, and its files may be missing.";
    const users = new Set([session.createdBy, session.turnUser ?? session.createdBy]);
    return [...users].flatMap((userId) => notify({ userId, kind: "filesLost", title: session.name, text, subject, key: `lost ${time}` }));
  }

  /** Notifies whoever a job was for, otherwise the owners of the tenant. */
  async #jobDead(tenantId: string, subject: string, { type, userId }: JournalData["job.dead"]): Promise<Statement[]> {
    // A notification about a notification that cannot be sent would fail, too.
    if (type.startsWith("notification.")) return [];
    const recipients = await recipientsOf(this.#options.members, tenantId, userId === undefined ? [] : [userId], "session:read");
    const text = `A job of the type ${type} has failed, and is not tried again.`;
    return recipients.flatMap((to) => notify({ userId: to, kind: "jobDead", title: type, text, subject, key: "dead" }));
  }

  /** Notifies the owners, who can raise the limit. The member has got the error. */
  async #budgetReached(tenantId: string, subject: string, period: "day" | "month", time: number): Promise<Statement[]> {
    const { members } = this.#options;
    const userId = /^members\/(.+)$/.exec(subject)?.[1];
    const who = userId === undefined ? "The tenant" : ((await members.read(tenantId, userId))?.email ?? userId);
    const text = `${who} has reached the hard limit for this ${period}, and a turn was rejected. You can raise it under Usage.`;
    const notice = {
      kind: "budgetExceeded",
      title: "Budget",
      text,
      subject: "billing/budget",
      key: `hard ${subject} ${periodKey(period, time)}`,
    };
    return (await recipientsOf(members, tenantId, [], "billing:write")).flatMap((to) => notify({ ...notice, userId: to }));
  }

  /** Notifies the member whose limit is exceeded; for a limit of the tenant, its owners. */
  async #budgetExceeded(tenantId: string, subject: string, period: "day" | "month", time: number): Promise<Statement[]> {
    const { members } = this.#options;
    const userId = /^members\/(.+)$/.exec(subject)?.[1];
    const who = userId === undefined ? "The tenant has" : "You have";
    const recipients = await recipientsOf(members, tenantId, userId === undefined ? [] : [userId], "session:read");
    const notice = {
      kind: "budgetExceeded",
      title: "Budget",
      text: `${who} exceeded the soft limit for this ${period}.`,
      subject,
      key: periodKey(period, time),
    };
    return recipients.flatMap((to) => notify({ ...notice, userId: to }));
  }
}

function periodKey(period: "day" | "month", time: number): string {
  return `${period} ${new Date(time).toISOString().slice(0, period === "day" ? 10 : 7)}`;
}
