import { expect, test } from "vitest";
import { EventLog } from "../../../packages/event-log/event-log.ts";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { SessionLog } from "../log/session-log.ts";
import { initialState } from "../state/session-state.ts";
import { TurnControl } from "./turn-control.ts";
import { TurnQueue } from "./turn-queue.ts";

/** An idle session whose last event is not committed yet. */
function justEnded(commit: typeof stored) {
  const ignore = async () => undefined;
  const events = new EventLog({ target: { commit, isRemote: true }, publish: ignore, onStall: ignore, now: Date.now });
  const log = new SessionLog(events, "acme", "one", 0);
  log.append({ type: "session_state", status: "ready", previous: "running" });
  const parts = { log, loop: { state: initialState() }, record: { isInTerminal: false } } as never;
  return { log, turn: new TurnControl(parts), queue: new TurnQueue(parts) };
}

const stored = async (drafts: readonly unknown[]) => drafts.map(() => Buffer.alloc(0));

test.each<[string, string, (session: ReturnType<typeof justEnded>) => Promise<unknown>]>([
  ["a stop", "NO_ACTIVE_TURN", ({ turn }) => turn.stop("ada")],
  ["guidance", "NO_ACTIVE_TURN", ({ turn }) => turn.steer("Be brief", "ada")],
  ["an answer", "QUESTION_NOT_FOUND", ({ turn }) => turn.answer("q1", { dismissed: true }, "ada")],
  ["a change of a queued turn", "TURN_NOT_QUEUED", ({ queue }) => queue.change("t1", { position: 1 }, "ada")],
  ["a withdrawal", "TURN_NOT_QUEUED", ({ queue }) => queue.withdraw("t1", "ada")],
  ["the end of a pause", "INVALID_STATE", ({ queue }) => queue.endPause({ kind: "end_pause" })],
])("%s that comes too late fails with %s once the reason is committed", async (_name, code, command) => {
  const session = justEnded(stored);
  const outcome = await command(session).catch((error) => ({ code: error.code, committedSeq: session.log.committedSeq }));
  expect(outcome).toEqual({ code, committedSeq: 1 });
});

test("a full disk does not hold back the rejection", async () => {
  let isFull = true;
  const { log, turn } = justEnded((drafts) => (isFull ? Promise.reject(new StorageError("full", "The disk is full.")) : stored(drafts)));
  await expect(turn.stop("ada")).rejects.toMatchObject({ code: "NO_ACTIVE_TURN" });
  expect(log.committedSeq).toBe(0);
  isFull = false;
  await log.close();
});
