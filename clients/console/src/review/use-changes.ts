import { useEffect, useRef, useState } from "preact/hooks";
import type { ChangedFilePage } from "#sdk";
import type { SessionView } from "#sdk/view";
import { rest } from "../gateway/rest.ts";
import { PAGE } from "../ui/use-lists.ts";
import { type Loaded, useLoaded } from "../ui/use-loaded.ts";

/** The files that are compared. A turn is named by `turn` and its ID. */
export type Scope = "branch" | "push" | "uncommitted" | `turn ${string}`;

interface Review {
  readonly scope: Scope;
  readonly shown: ChangedFilePage;
  /** The changes of the whole branch. Their files may be missing. */
  readonly branch: ChangedFilePage;
}

interface Changes extends Loaded<Review> {
  /** Whether a turn has begun or ended since the value was requested. */
  readonly isBehind: boolean;
  readonly reload: () => void;
}

/** Reads the changes of a session with at least `count` files, if it has that many. @throws GatewayError */
export async function readChanges(sessionId: string, scope: Scope, count: number): Promise<ChangedFilePage> {
  const compared =
    scope === "branch" || scope === "push" || scope === "uncommitted"
      ? { scope }
      : { scope: "turn" as const, turnId: scope.slice("turn ".length) };
  const query = { sessionId, ...compared, limit: Math.min(count, PAGE) };
  let { body: changes } = await rest.sessionChanges.list(query);
  while (changes.nextCursor !== null && changes.items.length < count) {
    const { items, nextCursor } = (await rest.sessionChanges.list({ ...query, cursor: changes.nextCursor })).body;
    changes = { ...changes, items: [...changes.items, ...items], nextCursor };
  }
  return changes;
}

/**
 * Loads the changes of a session, and again after each event that may have changed them. Reading takes a checkpoint, so checkpoints are
 * not among these events: two pages would keep each other loading.
 *
 * @param visit changes when the person returns to them; null while nobody sees them, and they are not renewed
 */
export function useChanges(sessionId: string, view: SessionView, scope: Scope, count: number, visit: object | null): Changes {
  const [reloads, setReloads] = useState(0);
  const reload = () => setReloads((earlier) => earlier + 1);
  const latest = useRef<Promise<unknown>>(Promise.resolve());
  const newest = useRef<object | null>(null);
  const lastEvent = view.workspaceEvents.findLast(({ type }) => type !== "process.output" && type !== "checkpoint.failed");
  useEffect(() => {
    // The person may return from an editor that has changed the files.
    addEventListener("focus", reload);
    return () => removeEventListener("focus", reload);
  }, []);
  const turns = `${view.turns.length} ${view.activeTurn === null}`;
  const causes = useRef<readonly unknown[]>([]);
  if (visit !== null) causes.current = [visit, scope, count, reloads, view.files, turns, lastEvent];
  const loaded = useLoaded(async () => {
    const request = {};
    newest.current = request;
    // One request runs at a time. Those that were replaced while they waited are skipped.
    const review = latest.current.then(() => (newest.current === request ? readReview(sessionId, scope, count) : null));
    latest.current = review.catch(() => undefined);
    const read = await review;
    return read && { ...read, turns };
  }, causes.current);
  return { ...loaded, isBehind: loaded.value?.turns !== turns, reload };
}

async function readReview(sessionId: string, scope: Scope, count: number): Promise<Review> {
  const shown = await readChanges(sessionId, scope, count);
  return { scope, shown, branch: scope === "branch" ? shown : await readChanges(sessionId, "branch", 1) };
}
