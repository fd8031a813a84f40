import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { GitError } from "../../sessions/git/git.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { CloneQueue, needsClone } from "./clone-queue.ts";
import { atGithub, recordOf, SOURCE } from "./testing/clone-records.ts";
import type { FilledWorkspace, WorkspaceFiller } from "./workspace-filler.ts";

const FILLED: FilledWorkspace = { ref: "main", notes: [], checkout: { head: "1".repeat(40), branch: "work" } };
const CANCELLED = "Cloning the repository was cancelled.";

async function startQueue(fields: Partial<SessionRecord> = { source: { ...SOURCE, state: "cloning" } }) {
  const layout = new Layout(await temporaryFolder());
  const [reports, warnings]: [unknown[], string[]] = [[], []];
  const fill = vi.fn<WorkspaceFiller["fill"]>(async () => FILLED);
  const [take, cloned] = [vi.fn(async (..._given: unknown[]) => null), vi.fn(async (): Promise<void> => undefined)];
  const setFields = async (_tenantId: string, _sessionId: string, given: unknown) => void reports.push(given);
  const queue = new CloneQueue({
    filler: { fill },
    directory: {
      find: async (_tenantId: string, id: string) => ({
        record: recordOf(id, fields),
        workspace: { cloned, storeFolder: async () => undefined },
      }),
    } as never,
    git: { checkpoints: { take }, setFields } as never,
    layout,
    logger: testLog(({ msg }) => warnings.push(msg)),
  });
  return { queue, layout, fill, take, cloned, reports, warnings };
}

test("a clone reports steps of five percent, then its ref and notes, and removes its inputs", async () => {
  const { queue, layout, fill, take, cloned, reports } = await startQueue();
  const inputs = [layout.uncommitted("a"), layout.pendingSetup("a"), layout.uncommitted("b")];
  for (const path of inputs) await mkdir(path, { recursive: true });
  fill.mockImplementation(async (_tenantId, _record, _signal, onProgress) => {
    for (const percent of [4, 5, 9, 10, 23, 27, 28]) onProgress(percent);
    return { ...FILLED, ref: "trunk", notes: ["One.", "Two."] };
  });
  const runs = [queue.run("acme", "a"), queue.run("acme", "a")];
  expect([queue.has("a"), queue.has("b")]).toEqual([true, false]);
  expect(await Promise.all(runs)).toEqual([null, null]);
  expect(reports).toEqual([
    ...[5, 10, 23, 28].map((progress) => ({ source: { ...SOURCE, state: "cloning", progress } })),
    { source: { ...SOURCE, ref: "trunk", message: "One.\nTwo." } },
  ]);
  expect(take).toHaveBeenCalledExactlyOnceWith("acme", expect.anything(), expect.any(AbortSignal), FILLED.checkout);
  expect(cloned).toHaveBeenCalledOnce();
  expect(inputs.map((path) => existsSync(path))).toEqual([false, false, true]);
  expect(queue.has("a")).toBe(false);
});

test("another attempt drops the earlier message, and succeeds without a checkpoint or versions of files", async () => {
  const { queue, take, cloned, reports, warnings } = await startQueue({
    source: { ...SOURCE, state: "failed", message: "No.", progress: 5 },
  });
  for (const step of [take, cloned]) step.mockRejectedValue(new Error("The disk is full."));
  expect(await queue.run("acme", "a")).toBeNull();
  expect(reports).toEqual([{ source: { ...SOURCE, state: "cloning" } }, { source: SOURCE }]);
  expect(warnings).toHaveLength(2);
});

test.for([
  [new GitError("No such branch."), "No such branch.", 0],
  [new GatewayError("FORBIDDEN", "Not permitted."), "Not permitted.", 0],
  [new Error("Internal."), "The gateway's log has the reason.", 1],
] as const)("a clone that fails with %s shows a safe reason, and keeps its inputs", async ([error, reason, logged]) => {
  const { queue, layout, fill, reports, warnings } = await startQueue(atGithub("cloning"));
  await mkdir(layout.uncommitted("a"), { recursive: true });
  fill.mockRejectedValue(error);
  const message = `Cloning failed. ${reason}`;
  expect(await queue.run("acme", "a")).toBe(message);
  expect(reports).toEqual([{ source: { ...atGithub("failed").source, message } }]);
  expect(warnings).toHaveLength(logged);
  expect(existsSync(layout.uncommitted("a"))).toBe(true);
});

test("four clones of a tenant run at a time, and those that are stopped keep their state", async () => {
  const { queue, fill, take, reports, warnings } = await startQueue();
  fill.mockImplementation(async (_tenantId, { id }, signal) => {
    await once(signal, "abort");
    if (id === "b") return FILLED;
    throw new Error("Stopped.");
  });
  take.mockRejectedValue(new Error("Stopped."));
  const begun = () => fill.mock.calls.map(([, { id }]) => id).join("");
  const runs = [...[..."abcdef"].map((id) => queue.run("acme", id)), queue.run("other", "x")];
  await expect.poll(begun, { interval: 1 }).toBe("abcdx");
  await queue.end("a");
  expect([queue.has("a"), queue.has("b")]).toEqual([false, true]);
  await expect.poll(begun, { interval: 1 }).toBe("abcdxe");
  await queue.close();
  expect([..."bcdefx"].filter((id) => queue.has(id))).toEqual([]);
  expect(await Promise.all([...runs, queue.run("acme", "g")])).toEqual(Array(8).fill(CANCELLED));
  expect([begun(), reports, warnings]).toEqual(["abcdxe", [], []]);
});

test("a session that is ready is cloned again only after an import, or if its repository has lost its settings", async () => {
  const { queue, layout, fill, reports } = await startQueue({});
  expect(await queue.run("acme", "a")).toBeNull();
  expect([fill.mock.calls, reports]).toEqual([[], []]);
  await mkdir(layout.pendingSetup("imported"), { recursive: true });
  await mkdir(join(layout.workspace("rewound"), ".git"), { recursive: true });
  await writeFile(join(layout.workspace("rewound"), ".git/config"), "[core]\n\tbare = false\n");
  const records = [recordOf("imported"), recordOf("rewound"), recordOf("a", atGithub("failed")), recordOf("rewound", { source: null })];
  expect(await Promise.all(records.map((record) => needsClone(layout, record)))).toEqual([true, true, true, false]);
});
