import { computed, signal } from "@preact/signals";
import { ActivityWatch, type LandingStatus, type PendingRequest, type RestClient, type Session, type SessionActivity } from "#sdk";
import { idle } from "#sdk/gateway/activity-watch";
import { isReviewer } from "../../../shared/review-terms.ts";
import { oncePerFrame } from "../page/frames.ts";
import { discardFiles } from "./attachments.ts";
import { client, hasLostAccess, identity, may } from "./client.ts";
import { automationOf, groupSessions } from "./session-groups.ts";
import { type SessionPage, SessionPages } from "./session-pages.ts";

/** Number of sessions that are loaded at once. */
export const PAGE = 50;
/** Time after which the list shows sessions without their activity, in ms. In a cluster, the activity waits for a takeover. */
const ACTIVITY_MS = 3000;

/** Sessions at work or updated recently, by ID. Null until the gateway has sent them. */
const watched = signal<ReadonlyMap<string, SessionActivity> | null>(null);
/** The first page of sessions, while their activity is late. */
const stored = signal<ReadonlyMap<string, SessionActivity> | null>(null);
/** Sessions that were opened, found by a search or loaded further down the list. */
const others = signal<ReadonlyMap<string, SessionActivity>>(new Map());

/** All known sessions by ID. Null until the gateway has sent them. */
export const sessions = computed(() => {
  if (hasLostAccess.value || (identity.value !== null && !may("session:read"))) return new Map<string, SessionActivity>();
  const recent = watched.value ?? stored.value;
  return recent === null ? null : new Map([...others.value, ...recent]);
});

/** Returns the pending background work of a session; undefined if there is none. */
export function backgroundOf(sessionId: string): SessionActivity["background"] {
  return sessions.value?.get(sessionId)?.background;
}

/** Returns the pause of a session; undefined if it is not paused. */
export function pauseOf(sessionId: string): SessionActivity["pause"] {
  return sessions.value?.get(sessionId)?.pause;
}

/** The sessions of the list, in its groups. */
export const groups = computed(() => groupSessions([...(sessions.value?.values() ?? [])], identity.value?.userId));

/** Reads a page of sessions. Uses REST, because on the WebSocket it would queue behind a message that waits for a takeover. */
export async function listSessions(filter: Parameters<RestClient["sessions"]["list"]>[0]): Promise<SessionPage> {
  const { rest } = await import("./rest.ts");
  const { items, nextCursor } = (await rest.sessions.list(filter)).body;
  return { sessions: items, nextCursor };
}

/** Sessions that were changed before those that the gateway has sent. Skips further runs of a listed automation. */
export const older = new SessionPages(
  (cursor) => listSessions({ limit: PAGE, ...(cursor === undefined ? {} : { cursor }) }),
  (session) => !sessions.peek()?.has(session.id) && !isListedAutomation(automationOf(session)),
);
/** Archived sessions. The gateway lists them among all others. */
export const archived = new SessionPages(
  (cursor) => listSessions({ limit: 4 * PAGE, includeArchived: true, ...(cursor === undefined ? {} : { cursor }) }),
  (session) => session.archived && !isReviewer(session),
);
/** Whether the gateway has sent as many sessions as it sends without being asked, so that there may be older ones. */
export const isFull = signal(false);

/** Called when an agent or a landing begins to wait for a person, but not for those that waited when the page was loaded. */
export const onRequest = new Set<(session: Session, request: PendingRequest | LandingStatus) => void>();

/** Keeps the list up to date from now on. */
export function watchSessions(): void {
  const watch = new ActivityWatch(client, { recent: PAGE, onChange: () => show() });
  const show = oncePerFrame(() => {
    const before = watched.value;
    watched.value = watch.sessions;
    if (watch.sessions.size >= PAGE) isFull.value = true;
    if (before !== null) reportRequests(before, watch.sessions);
  });
  client.on("state", ({ state }) => state === "open" && setTimeout(() => void showStored().catch(() => undefined), ACTIVITY_MS));
  client.on("session_archived", ({ session }) => put(session));
  client.on("session_updated", ({ session }) => session.archived && put(session));
  client.on("session_unarchived", ({ session }) => put(session));
  client.on("session_deleted", ({ sessionId }) => {
    const rest = new Map(others.value);
    if (rest.delete(sessionId)) others.value = rest;
    discardFiles(sessionId);
  });
}

async function showStored(): Promise<void> {
  if (watched.value !== null) return;
  const page = await listSessions({ limit: PAGE });
  stored.value = new Map(page.sessions.map((session) => [session.id, idle(session)]));
}

function isListedAutomation(automationId: unknown): boolean {
  return automationId !== undefined && groups.peek().recent.some(({ session }) => automationOf(session) === automationId);
}

function reportRequests(before: ReadonlyMap<string, SessionActivity>, after: ReadonlyMap<string, SessionActivity>): void {
  for (const [id, { session, pendingRequests }] of after) {
    if (session.landing?.state === "held" && before.get(id)?.session.landing?.state !== "held")
      for (const listener of onRequest) listener(session, session.landing);
    const known = before.get(id)?.pendingRequests;
    if (pendingRequests === known) continue;
    for (const request of pendingRequests) {
      if (known?.some(({ requestId }) => requestId === request.requestId)) continue;
      for (const listener of onRequest) listener(session, request);
    }
  }
}

/** Adds sessions that were found by a search, or loaded further down the list. */
export function addSessions(found: readonly Session[]): void {
  others.value = new Map([...others.value, ...found.map((session): [string, SessionActivity] => [session.id, idle(session)])]);
}

/** Stores a session's new name, state or metadata. */
export function put(session: Session): void {
  addSessions([session]);
}
