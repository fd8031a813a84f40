import { expect, test } from "vitest";
import { EventLog } from "../../../packages/event-log/event-log.ts";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { SECTION, type SectionDraft } from "../../../packages/event-log/wal-format.ts";
import { SessionLog } from "./session-log.ts";

const TURN = { turnId: "turn", text: "Hello", userId: "ada", position: 1 };
const EVENT = { type: "session_state", status: "running", previous: "ready" } as const;

/** Opens two logs on a remote target, whose first commits fail. */
function openLogs(failures = 0) {
  const commits: (readonly SectionDraft[])[] = [];
  let attempts = 0;
  const commit = async (drafts: readonly SectionDraft[]) => {
    if (attempts++ < failures) throw new StorageError("full", "The disk is full.");
    commits.push(drafts);
    return drafts.map(() => Buffer.alloc(0));
  };
  const ignore = async () => undefined;
  const events = new EventLog({ target: { commit, isRemote: true }, publish: ignore, onStall: ignore, now: Date.now });
  return { commits, events, log: new SessionLog(events, "acme", "one", 0), other: new SessionLog(events, "acme", "other", 0) };
}

test("a turn that has started with its record outlasts a failed commit, and is answered before its events", async () => {
  const { commits, log, other } = openLogs(1);
  const recorded = log.recordTurn(TURN, null, () => log.append(EVENT));
  await expect(other.recordTurn(TURN)).rejects.toMatchObject({ failure: "full" });
  await recorded;
  expect(log.committedSeq).toBe(0);
  await log.whenCommitted(1);
  expect(commits).toMatchObject([[{ kind: SECTION.turn, logId: "one" }, { kind: SECTION.events }]]);
});

test("deferred events are committed although nothing follows, and delay no other log", async () => {
  const { events, log, other } = openLogs();
  const never = new Promise(() => undefined);
  log.append(EVENT);
  log.deferCommit(never);
  await events.flush();
  expect(log.committedSeq).toBe(1);

  log.append(EVENT);
  log.deferCommit(never);
  other.append(EVENT);
  await new Promise((resolve) => setImmediate(resolve));
  expect([log.committedSeq, other.committedSeq]).toEqual([2, 1]);
});

test("an event gets the next seq, has no lone surrogate, and adds to the size of its log", async () => {
  const { commits, events } = openLogs();
  const log = new SessionLog(events, "acme", "one", 4);
  const appended = [log.append(EVENT), log.append({ type: "text_delta", turnId: "turn", text: "a\ud83d" })];
  log.storeResponse(null);
  await events.flush();
  const texts = commits.flat().flatMap((draft) => draft.texts);
  expect(appended).toMatchObject([5, 6].map((seq) => ({ sessionId: "one", seq })));
  expect(texts.map((json) => JSON.parse(json))).toMatchObject([appended[0], { ...appended[1], text: "a\ufffd" }]);
  expect(log.size).toBe(texts.join("").length);
});

test("an answer is committed with its turn or its events, and a released log takes no turn", async () => {
  const { commits, log } = openLogs();
  const answer = { userId: "ada", key: "key", begunAt: 0, status: 202, headers: {}, body: "{}" };
  await log.recordTurn(TURN, answer);
  log.append(EVENT);
  log.storeResponse(answer);
  await log.close();
  await expect(log.recordTurn(TURN)).rejects.toMatchObject({ failure: "failed" });
  const kept = { kind: SECTION.answer, texts: [JSON.stringify(answer)] };
  expect(commits).toMatchObject([
    [{ kind: SECTION.turn }, kept],
    [{ kind: SECTION.events }, kept],
  ]);
});
