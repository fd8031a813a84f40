import { computed, effect, signal, untracked } from "@preact/signals";
import { route } from "../page/router.ts";
import { client, identity } from "./client.ts";
import { shownOriginId } from "./open-comparisons.ts";
import { remembered } from "./remembered.ts";
import { isUnread } from "./session-groups.ts";
import { sessions } from "./sessions.ts";

/** Name of the time of the first visit, among the IDs of sessions. */
const FIRST_VISIT = "";

/** Times at which the person has last seen sessions, in Unix ms of the gateway's clock. */
const seen = remembered("seen", (value) => typeof value === "number");
const isVisible = signal(!document.hidden);
/** ID of the session that the person looks at; null if there is none. */
const shownId = computed(() => (isVisible.value ? ("sessionId" in route.value ? route.value.sessionId : shownOriginId.value) : null));
/** Time by which the gateway's clock is ahead, in ms. */
let clockOffset = 0;

/** IDs of the sessions in which something has happened that the person has not seen in this browser. */
export const unreadSessions = computed((): ReadonlySet<string> => {
  const times = seen.all.value;
  const userId = identity.value?.userId;
  const unread = [...(sessions.value?.values() ?? [])].filter((entry) => {
    const { id, createdBy } = entry.session;
    // Sessions of other people count once the person has opened them.
    const time = times.get(id) ?? (createdBy === userId ? times.get(FIRST_VISIT) : undefined);
    return id !== shownId.value && time !== undefined && isUnread(entry, time);
  });
  return new Set(unread.map(({ session }) => session.id));
});

/** Notes from now on which sessions the person sees. */
export function trackSeenSessions(): void {
  const setClock = ({ ts }: { ts: number }) => {
    clockOffset = ts - Date.now();
  };
  client.on("connected", setClock);
  client.on("heartbeat", setClock);
  document.addEventListener("visibilitychange", () => {
    isVisible.value = !document.hidden;
  });
  addEventListener("pagehide", () => markSeen(shownId.value));
  effect(() => {
    if (identity.value !== null && !seen.all.value.has(FIRST_VISIT)) untracked(() => seen.set(FIRST_VISIT, Date.now() + clockOffset));
  });
  const shown = computed(() => sessions.value?.get(shownId.value ?? "")?.session);
  effect(() => {
    const id = shown.value?.id ?? null;
    untracked(() => markSeen(id));
    // Not every event of the session is reported to the list.
    return () => untracked(() => markSeen(id));
  });
}

function markSeen(sessionId: string | null): void {
  const session = sessions.value?.get(sessionId ?? "")?.session;
  if (session === undefined) return;
  // Without a connection, the page shows nothing newer than the list.
  seen.set(session.id, Math.max(Date.parse(session.updatedAt), client.state === "open" ? Date.now() + clockOffset : seenAt(session.id)));
}

function seenAt(sessionId: string): number {
  return seen.all.value.get(sessionId) ?? 0;
}
