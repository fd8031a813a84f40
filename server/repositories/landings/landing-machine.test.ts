import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { LandingEvent } from "./landing-events.ts";
import { advance, beginLanding } from "./landing-machine.ts";
import { type Candidate, hasEnded, type StoredLanding } from "./stored-landing.ts";

const workOf = (head: string) => ({ head, checkpoint: head, files: head });
const usageOf = (credits: string) => ({ inputTokens: 1, outputTokens: 1, credits });
const REPAIR = { summary: "Tests fail.", prompt: "Fix." };
const CORRECTED = { tests: { command: "corrected", paths: null, timeLimitMs: null, setupCommand: null }, fixCommand: "fix" };
const RETRY = { type: "retried", settings: CORRECTED } as const;
const STOP = { type: "stop_requested", message: "Stopped.", stopsTurn: true } as const;

function begin(way: StoredLanding["way"] = "folder", chosen: Partial<StoredLanding["options"]> = {}, command: string | null = "test") {
  const tests = { command, paths: null, timeLimitMs: null, setupCommand: null };
  const approval = { ...workOf("approved"), requester: { userId: "ada", isAutomatic: false }, tests, base: "0" };
  const options = {
    commitMessage: "Work",
    maxRounds: 2,
    permissions: "ask",
    stopBeforeMerge: false,
    allowNoChecks: false,
    ...chosen,
  } as const;
  return beginLanding({ id: "id", sessionId: "session", repositoryId: "shop", way, base: "main", options, approval }, 0);
}

function prepared({ work }: StoredLanding, base: number, conflicts: string[] = []): LandingEvent {
  return {
    type: "prepared",
    conflicts,
    candidate: { base: { name: "main", commit: `${base}` }, baseTree: "base", tree: `${work.head}+${base}` },
  };
}

/** Returns the result of the present phase in a world where everything succeeds. */
function success(landing: StoredLanding, base = 0): LandingEvent {
  const { phase, step, work, approval, isSent } = landing;
  const events: Partial<Record<typeof phase, LandingEvent>> = {
    queue: { type: "admitted" },
    wait: { type: "resumed", cause: "time" },
    prepare: prepared(landing, base),
    fix: { type: "fixed" },
    test: { type: "tests_passed" },
    repair: { type: "repaired", work: workOf(`repair ${step}`), tree: `repair ${step}` },
    push: { type: "pushed", work, url: "url" },
    watch: { type: "checks_passed", usesQueue: false },
    merge: { type: isSent ? "merged" : "sending" },
  };
  return events[phase] ?? { type: "approved", approval: { ...approval, ...work } };
}

/** Results of any phase, as late or repeated jobs and people could send them. */
function anyEvents(landing: StoredLanding, base: number): LandingEvent[] {
  const phases = ["queue", "prepare", "test", "repair", "push", "watch", "merge", "held", "wait"] as const;
  return [
    ...phases.map((phase) => success({ ...landing, phase, isSent: false }, base)),
    prepared(landing, base, ["a.txt"]),
    { type: "needs_repair", repair: REPAIR },
    { type: "needs_repair", repair: { ...REPAIR, checks: ["ci"], comments: ["comment"] } },
    { type: "repaired", work: landing.work, tree: landing.candidate?.tree ?? "" },
    { type: "repair_paused", message: "Paused." },
    { type: "spent", usage: usageOf(`${landing.repairs}`) },
    { type: "checks_restarted", names: ["ci"] },
    { type: "checks_passed", usesQueue: true },
    { type: "checks_changed" },
    { type: "base_moved" },
    { type: "base_moved", needsPush: true },
    { type: "waiting", message: "The server is down." },
    { type: "held", reason: "blocked", message: "Blocked." },
    { type: "held", reason: "disk_full", message: "Full." },
    { type: "delayed", reason: "base_fails", message: "Red." },
    { type: "needs_repair", repair: { ...REPAIR, mayWait: true } },
    { type: "requeued", hasConflicts: false },
    { type: "regrouped" },
    RETRY,
    STOP,
  ];
}

function run(landing: StoredLanding, ...events: (LandingEvent | StoredLanding["phase"])[]): StoredLanding {
  let current = landing;
  for (const event of events) {
    if (typeof event !== "string") current = advance(current, event, 0);
    else while (current.phase !== event && !hasEnded(current.phase)) current = advance(current, success(current), 0);
  }
  return current;
}

test("in any order of events, only tested work is merged, stopped work is not, and a landing can still end", async () => {
  const starts = [
    begin(),
    begin("remote", { maxCost: "1" }),
    begin("pull_request"),
    begin("pull_request", {}, null),
    begin("pull_request", { stopBeforeMerge: true }),
  ];
  const move = fc.record({ choice: fc.noBias(fc.nat(42)), base: fc.nat(2), pause: fc.constantFrom(0, 30_000, 86_400_000) });
  const reached = new Set<string>();
  const property = fc.property(fc.constantFrom(...starts), fc.array(move, { maxLength: 50, size: "max" }), (start, moves) => {
    // This is what has happened, recorded apart from what the landing remembers.
    const [tested, checked] = [new Set<unknown>(), new Map<unknown, unknown>()];
    let [landing, now, turns, isStopped, pushedTree] = [start, 0, 0, false, start.candidate?.tree];
    for (const { choice, base, pause } of moves) {
      const [before, event] = [landing, anyEvents(landing, base)[choice] ?? success(landing, base)];
      now += pause;
      landing = advance(before, event, now);
      const { phase, candidate, work, way } = landing;
      const isNew = landing.step !== before.step;
      if (landing.approval.tests.command !== before.approval.tests.command) tested.clear();
      if (isNew && event.type === "tests_passed") tested.add(candidate?.tree);
      if (isNew && event.type === "pushed") pushedTree = candidate?.tree;
      if (isNew && event.type === "checks_passed") checked.set(work.head, pushedTree);
      if (isNew && event.type === "checks_changed") checked.clear();
      if (isNew && event.type === "approved") turns = 0;
      if (isNew && phase === "repair") turns++;
      isStopped ||= event === STOP;
      const isSending = event.type === "sending" && landing.isSent;
      const broken = Object.entries({
        "changes after its end": hasEnded(before.phase) && isNew,
        "changes its phase within a step": phase !== before.phase && !isNew,
        "merges untested files":
          isSending && !(landing.approval.tests.command ? tested.has(candidate?.tree) : checked.get(work.head) === candidate?.tree),
        "merges without checks": isSending && way === "pull_request" && !checked.has(work.head),
        "merges outside of the lane":
          isSending && (!before.isSent || way === "pull_request") && !landing.hasLane && !landing.pushed?.usesQueue,
        "merges stopped work": isSending && (isStopped || start.options.stopBeforeMerge),
        "continues after a stop": isStopped && !hasEnded(phase) && !landing.isSent,
        "reports a stop that may be too late": event === STOP && before.isSent && hasEnded(phase),
        "blocks the lane": landing.hasLane && !["prepare", "fix", "test", "merge"].includes(phase),
        "exceeds its rounds": turns > start.options.maxRounds,
        "leaves a hold by itself": before.phase === "held" && isNew && event !== STOP && event !== RETRY && event.type !== "approved",
        "ignores corrected commands": isSending && landing.newSettings !== undefined,
        "stalls silently": (phase === "held" || landing.waiting !== undefined) && landing.message === undefined,
      }).find(([, isBroken]) => isBroken);
      if (broken) throw new Error(`The landing ${broken[0]}.`);
      reached.add(landing.isSent && isStopped ? "stopping" : (landing.reason ?? phase));
    }
    for (let count = 0; count < 15; count++) landing = advance(landing, success(landing), now);
    expect(isStopped ? hasEnded(landing.phase) : ["landed", "ready"].includes(landing.phase)).toBe(true);
  });
  await fc.assert(property, { numRuns: 1000 });
  expect([...reached]).toEqual(expect.arrayContaining(["landed", "ready", "stopped", "stopping", "limit", "changed", "repair_failed"]));
});

test.for([begin(), begin("pull_request", {}, null)])("new code is held before a push or merge, until it is approved: $way", (start) => {
  const preparing = run(start, "prepare", prepared(start, 0, ["a.txt"]), "prepare");
  const { candidate } = run(preparing, prepared(preparing, 0));
  const unread = { from: "explained", to: "repaired", paths: ["a.txt"] };
  const event = { type: "prepared", conflicts: [], candidate: { ...(candidate as Candidate), unread } } as const;
  const held = run(preparing, event, { type: "tests_passed" });
  expect(held).toMatchObject({ phase: "held", reason: "unread", cleared: "approved" });
  expect(run(held, "landed")).toMatchObject({ phase: "landed", cleared: held.work.head });
});

test("a repair that was stored without a cleared commit is checked again before it is merged", () => {
  const { cleared: _cleared, ...stored } = run(begin(), "test", { type: "needs_repair", repair: REPAIR }, "merge");
  expect(run(stored, { type: "sending" })).toMatchObject({ phase: "prepare", isSent: false });
});

test("the cost limit prevents the next repair, and only an approval renews it", () => {
  const failure = { type: "needs_repair", repair: REPAIR } as const;
  const held = run(begin("folder", { maxCost: "2" }), "test", failure, { type: "spent", usage: usageOf("2") }, "test", failure);
  expect(held).toMatchObject({ phase: "held", reason: "limit", message: "The cost limit is reached. Tests fail." });
  expect(run(held, "test", failure)).toMatchObject({ phase: "repair", round: 1, repairs: 2 });
});

test("a wait soon frees the lane, and finally needs a person", () => {
  const wait = (landing: StoredLanding, now: number) => advance(landing, { type: "waiting", message: "Down." }, now);
  const waiting = wait(run(begin(), "prepare"), 0);
  expect([waiting, wait(waiting, 60_000), wait(waiting, 86_400_000)]).toMatchObject([
    { phase: "prepare", hasLane: true, message: "Down." },
    { phase: "prepare", hasLane: false },
    { phase: "held", reason: "blocked", message: "Down." },
  ]);
});

test("a repair that is held before the agent's turn is not counted", () => {
  const repairing = run(begin(), "test", { type: "needs_repair", repair: REPAIR });
  const repairsAfterHold = (landing: StoredLanding) => advance(landing, { type: "held", reason: "blocked", message: "Hook." }, 0).repairs;
  expect([repairing, advance(repairing, { type: "spent", usage: undefined }, 0)].map(repairsAfterHold)).toEqual([0, 1]);
});

test("a landing reports that its server is merging, and then names the commit", () => {
  const sent = run(begin("pull_request"), "merge", { type: "sending" });
  expect(sent.message).toBe("The server has been asked to merge the pull request.");
  expect(run(sent, { type: "merged", commit: "0123456789abc" }).steps.at(-1)?.text).toBe("The work is in main, as commit 0123456789.");
});

test("a cause outside of the work is noted once, and tried again at growing intervals", () => {
  const red = { type: "delayed", reason: "base_fails", message: "Red.", notes: [{ kind: "failed", text: "Red." }] } as const;
  const first = run(begin(), "test", red);
  const second = run(first, "test", red);
  expect([first, second]).toMatchObject([300_000, 600_000].map((until) => ({ phase: "wait", hasLane: false, delay: { until } })));
  expect(second.steps.map(({ kind }) => kind)).toEqual(["approved", "failed", "waiting"]);
});

test("a base that keeps moving is reported", () => {
  const outdate = (landing: StoredLanding) => run(landing, "merge", { type: "base_moved" });
  const twice = outdate(outdate(begin()));
  expect([twice, outdate(twice)]).toMatchObject([{ phase: "prepare" }, { phase: "wait", reason: "base_moves" }]);
});

test("a conflict with a landing that has overtaken a repair uses no round", () => {
  const conflict = (landing: StoredLanding) => run(landing, "prepare", prepared(landing, 0, ["a.txt"]));
  const repairing = conflict(begin("folder", { maxRounds: 1 }));
  const again = conflict(run(repairing, { type: "overtaken" }));
  expect([again, conflict(again)]).toMatchObject([{ phase: "repair", round: 1, repairs: 2 }, { reason: "limit" }]);
});

test("a full disk uses no round, and holds only a repair that has met it", () => {
  const [repairing, full] = [
    run(begin(), "test", { type: "needs_repair", repair: REPAIR }),
    { type: "held", reason: "disk_full", message: "Full." } as const,
  ];
  const outcomes = [run(begin(), "prepare", full), run(repairing, full), run(repairing, { type: "spent", usage: undefined }, full)];
  expect(outcomes).toMatchObject([{ phase: "wait" }, { phase: "repair", step: repairing.step }, { phase: "held" }]);
});

test.for(["queue", "prepare", "test", "push", "watch", "merge"] as const)("corrected commands in the phase %s test the merge", (phase) => {
  const before = run(begin(phase === "push" || phase === "watch" ? "pull_request" : "folder"), phase);
  const retried = run(before, RETRY);
  const testing = run(retried, "test");
  expect(retried.step === before.step).toBe(phase === "prepare" || phase === "push");
  expect(testing).toMatchObject({ phase: "test", message: "Running corrected", approval: CORRECTED });
  expect(run(testing, RETRY)).toEqual(testing);
});

test("corrected commands interrupt no repair, skip no decision, and come too late for a merge that was sent", () => {
  const repairing = run(begin(), "test", { type: "needs_repair", repair: REPAIR });
  expect(run(repairing, RETRY)).toMatchObject({ phase: "repair", step: repairing.step });
  expect(run(repairing, RETRY, "test")).toMatchObject({ round: 1, approval: CORRECTED });
  const heldFor = (reason: "unread" | "not_run") => run(begin(), "test", { type: "held", reason, message: "Held." }, RETRY);
  expect([heldFor("unread"), heldFor("not_run")]).toMatchObject(["held", "queue"].map((phase) => ({ phase, approval: CORRECTED })));
  const sent = run(begin(), "merge", { type: "sending" });
  expect(run(sent, RETRY)).toEqual(sent);
});

test("a failure of the former commands uses no round, and keeps a landing out of no batch", () => {
  const fixing = run(begin(), RETRY, "test", { type: "needs_repair", repair: REPAIR });
  const again = { type: "retried", settings: { ...CORRECTED, fixCommand: "other" } } as const;
  expect([fixing, run(fixing, again, { type: "fixed" })]).toMatchObject([{ phase: "fix" }, { phase: "prepare", round: 0 }]);
  const deferred = run(begin(), "test", { type: "needs_repair", repair: { ...REPAIR, mayWait: true } });
  expect([deferred, run(deferred, RETRY)].map(({ deferredAt }) => deferredAt)).toEqual([0, undefined]);
});
