import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { ChangedFilePage, Session } from "#sdk";
import type { SessionView } from "#sdk/view";
import { branchReading } from "../gateway/repositories.ts";
import { rest } from "../gateway/rest.ts";
import { useOtherWriters } from "../gateway/use-other-writers.ts";
import { recoveries, useReloads } from "../page/reloading.ts";
import type { Loaded } from "../ui/use-loaded.ts";
import { branchOf, lastChangeOf } from "./branch/branch-state.ts";

/** The files that are compared. A turn is named by `turn` and its ID, an earlier state by `since` and its checkpoint. */
export type Scope = "branch" | "push" | "uncommitted" | `turn ${string}` | `since ${string}`;

/** Largest page that the gateway returns. */
const PAGE = 200;
/** Time that the first diffs get before the base is fetched, in ms. */
const FETCH_DELAY_MS = 1000;
/** Time for which the parts of a page that opens share one reading of the branch, in ms. */
const SHARED_MS = 2000;
/** Kinds of the tool calls that change files. */
const EDITING = ["edit", "delete", "move"];

interface Review {
  readonly scope: Scope;
  readonly ignoreWhitespace: boolean;
  /** Its later pages are added as they arrive. */
  readonly shown: ChangedFilePage;
  /** Whether a push publishes commits of the folder, as of the last review that reports them. */
  readonly hasUnpushed: boolean;
  /** The state of the turns when it was requested. */
  readonly turns: string;
}

interface Changes extends Loaded<Review> {
  /** Whether a turn has begun or ended since the value was requested. */
  readonly isBehind: boolean;
  readonly reload: () => void;
}

type Query = Parameters<typeof rest.sessionChanges.list>[0];

function queryOf(sessionId: string, scope: Scope): Query {
  if (scope === "branch" || scope === "push" || scope === "uncommitted") return { sessionId, scope, limit: PAGE };
  const id = scope.slice(scope.indexOf(" ") + 1);
  return { sessionId, limit: PAGE, ...(scope.startsWith("turn ") ? { scope: "turn", turnId: id } : { scope: "since", checkpoint: id }) };
}

/** The work that the gateway does before it compares the files. */
interface Freshness {
  /** Whether it fetches the base. */
  fetch: boolean;
  takeCheckpoint: boolean;
}

let latest: { sessionId: string; at: number; request: Freshness & { isSent: boolean }; changes: Promise<ChangedFilePage> } | null = null;

/**
 * Reads the first page of the changes of a session's branch. The parts of a page that react to the same event share one request.
 *
 * @throws GatewayError
 */
export function readBranch(sessionId: string, { fetch = false, takeCheckpoint = true }: Partial<Freshness> = {}): Promise<ChangedFilePage> {
  if (latest?.sessionId !== sessionId || latest.request.isSent) {
    const request = { fetch, takeCheckpoint, isSent: false };
    const changes = new Promise((resolve) => setTimeout(resolve)).then(async () => {
      request.isSent = true;
      const { isSent: _, ...freshness } = request;
      const { body } = await rest.sessionChanges.list({ ...queryOf(sessionId, "branch"), ...freshness });
      branchReading.value = { sessionId, checkpoint: body.checkpoint, files: body.totals.files };
      return body;
    });
    latest = { sessionId, at: performance.now(), request, changes };
  }
  latest.request.fetch ||= fetch;
  latest.request.takeCheckpoint ||= takeCheckpoint;
  return latest.changes;
}

/** Like `readBranch`, but takes a reading that has just begun. The caller has to notice what has changed since. */
export function recentBranch(sessionId: string): Promise<ChangedFilePage> {
  return latest?.sessionId === sessionId && performance.now() - latest.at < SHARED_MS ? latest.changes : readBranch(sessionId);
}

/** Reads the changes of a session with at least `count` files, if it has that many. @throws GatewayError */
export async function readChanges(sessionId: string, scope: Scope, count: number): Promise<ChangedFilePage> {
  const query = { ...queryOf(sessionId, scope), limit: Math.min(count, PAGE) };
  let { body: changes } = await rest.sessionChanges.list(query);
  while (changes.nextCursor !== null && changes.items.length < count) changes = await withNextPage(query, changes, changes.nextCursor);
  return changes;
}

async function withNextPage(query: Query, changes: ChangedFilePage, cursor: string): Promise<ChangedFilePage> {
  const { items, nextCursor } = (await rest.sessionChanges.list({ ...query, cursor })).body;
  return { ...changes, items: [...changes.items, ...items], nextCursor };
}

/** Whether the newest checkpoint is the one at the end of the last turn. Pure. */
function endsWithCheckpoint({ checkpoint, turns }: SessionView): boolean {
  return checkpoint?.moment === "after_turn" && checkpoint.turnId === turns.at(-1)?.id;
}

/** Whether some changes have the newest checkpoint, and the last turn has not ended without one. Pure. */
export function hasNewestCheckpoint(changes: ChangedFilePage, view: SessionView): boolean {
  const isRecorded = view.activeTurn !== null || endsWithCheckpoint(view);
  return isRecorded && changes.checkpoint === view.checkpoint?.checkpoint && changes.warning === undefined;
}

/** The latest event outside of turns that may have changed the files. */
interface OutsideEvent {
  /** Whether a reading has succeeded since, without a warning. */
  isRead: boolean;
}

/** Returns a new object after each event outside of turns. @param events those that are not in the view */
export function useOutsideEvent(view: SessionView, events: readonly unknown[]): OutsideEvent {
  const lastSave = useMemo(
    () => view.files.reduce((seq, { last }) => (last.type === "file_changed" ? seq : Math.max(seq, last.seq)), 0),
    [view.files],
  );
  // After a recovery, the end of the last turn can be long ago.
  return useMemo(() => ({ isRead: false }), [...events, lastSave, lastChangeOf(view), view.rewoundTo, recoveries.value]);
}

/** Whether a reading has to take a checkpoint. One that only follows the end of a turn uses that of the turn. Pure. */
export function needsCheckpoint(view: SessionView, outside: OutsideEvent): boolean {
  return !outside.isRead || !endsWithCheckpoint(view);
}

/** Returns a text that changes when the running turn has edited a file, or waits for an answer. Pure. */
function progressOf({ activeTurn, requests }: SessionView): string {
  const edits = activeTurn?.items.filter(
    (item) => item.type === "tool" && item.status === "completed" && EDITING.includes(item.kind ?? ""),
  );
  return `${edits?.length ?? 0} ${requests.at(-1)?.requestId}`;
}

/**
 * Loads the changes of a session, and again after each event that may have changed them. Reading takes a checkpoint, so checkpoints are
 * not among these events: two pages would keep each other loading. A turn that leaves the checkpoint as it is causes no reading.
 *
 * @param visit changes when the person returns to them; null while nobody sees them, and they are not renewed
 */
export function useChanges(session: Session, view: SessionView, scope: Scope, ignoreWhitespace: boolean, visit: object | null): Changes {
  // Archiving stops the checkpoint of a review that is being read.
  const { id: sessionId, archived } = session;
  const [loaded, setLoaded] = useState<Loaded<Review>>({ value: null, problem: null });
  const [reloads, reload] = useReloads();
  const known = useRef<Review | null>(null);
  const running = useRef<Promise<unknown>>(Promise.resolve());
  useOtherWriters(sessionId, visit !== null, reload);
  const turns = `${view.turns.length} ${view.activeTurn === null}`;
  const outside = useOutsideEvent(view, [visit, archived, scope, ignoreWhitespace, reloads, branchOf(sessionId).moves.value]);
  const cause = useMemo(() => ({ isRead: false }), [outside, view.files, progressOf(view)]);
  const moment = view.checkpoint?.turnId === view.activeTurn?.id ? view.checkpoint?.moment : undefined;
  const causes = useRef<readonly unknown[]>([]);
  // A turn reports its files between its last checkpoint and its end.
  if (visit !== null && moment !== "after_turn") causes.current = [cause, turns, moment === "before_turn"];
  useEffect(() => {
    let isReplaced = false;
    const show = (value: Review) => {
      known.current = value;
      setLoaded({ value, problem: null });
    };
    let timer: ReturnType<typeof setTimeout> | undefined;
    // One review is read at a time. Those that were replaced while they waited are skipped.
    running.current = running.current
      .then(async () => {
        if (isReplaced) return;
        if (cause.isRead && known.current !== null && !scope.startsWith("turn ") && hasNewestCheckpoint(known.current.shown, view))
          return show({ ...known.current, turns });
        // The first files do not wait for the server of the base.
        const fetch = known.current?.scope === scope || scope === "uncommitted" || scope.startsWith("turn ");
        const takeCheckpoint = needsCheckpoint(view, outside);
        await readReview(session, { scope, ignoreWhitespace, turns }, { fetch, takeCheckpoint }, known.current, show);
        outside.isRead = known.current?.shown.warning === undefined;
        cause.isRead = fetch;
        if (!fetch && !isReplaced) timer = setTimeout(reload, FETCH_DELAY_MS);
      })
      .catch((problem: Error) => {
        if (isReplaced) return;
        known.current = null;
        latest = null;
        setLoaded({ value: null, problem });
      });
    return () => {
      isReplaced = true;
      clearTimeout(timer);
    };
  }, [...causes.current]);
  return { ...loaded, isBehind: loaded.value?.turns !== turns, reload };
}

/** Reads all pages of a review. Shows them as they arrive, unless that would shorten the list of the same scope. */
async function readReview(
  { id: sessionId, source }: Session,
  wanted: Omit<Review, "shown" | "hasUnpushed">,
  freshness: Freshness,
  known: Review | null,
  show: (review: Review) => void,
): Promise<void> {
  const { scope, ignoreWhitespace } = wanted;
  const query = { ...queryOf(sessionId, scope), ignoreWhitespace, ...freshness };
  // The header's button shares the reading, and must not wait for a server.
  const isShared = scope === "branch" && !ignoreWhitespace && (!freshness.fetch || source?.kind === "folder");
  const read = known === null ? recentBranch : readBranch;
  let shown = isShared ? await read(sessionId, freshness) : (await rest.sessionChanges.list(query)).body;
  const hasUnpushed = scope === "branch" || scope === "push" ? shown.unpushed !== undefined : known?.hasUnpushed === true;
  const earlier = known?.scope === scope ? known.shown : null;
  if (earlier?.checkpoint === shown.checkpoint && earlier.from === shown.from && known?.ignoreWhitespace === ignoreWhitespace) {
    shown = { ...shown, items: earlier.items, nextCursor: earlier.nextCursor };
  }
  while (shown.nextCursor !== null) {
    // The second page arrives sooner than the first one is drawn.
    shown = await withNextPage(query, shown, shown.nextCursor);
    if (earlier === null && shown.nextCursor !== null) show({ ...wanted, shown, hasUnpushed });
  }
  show({ ...wanted, shown, hasUnpushed });
}
