import { existsSync } from "node:fs";
import { expect, test } from "vitest";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { Layout } from "../../../../core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../../../../test/fixtures/temporary-folder.ts";
import { Tally } from "../../tally.ts";
import { assistant, claudeLog, user } from "../../testing/agent-logs.ts";
import { OMITTED } from "../conversations/conversation.ts";
import { SessionIds } from "../session-ids.ts";
import { LogImport } from "./log-import.ts";

const LINES = [user("Go"), assistant("Yes"), user("Wrong"), user("Right", { parentUuid: "u1" })];
const EXISTING = { id: crypto.randomUUID(), present: 1 } as const;
const DELETED = { id: crypto.randomUUID(), present: 0 } as const;

/** @param added sessions of earlier attempts */
async function attempt(added: string[], cwd = "/site", copyKey: string | null = null) {
  const log = Buffer.from(claudeLog(LINES, { cwd }));
  const usedIds = async ({ ids }: { ids: readonly string[] }) => [EXISTING, DELETED].filter(({ id }) => ids.includes(id));
  const root = await temporaryFolder();
  const layout = new Layout({ root, shared: { root, gatewayId: "a" } });
  const shared = { layout, tenantId: "acme", usedIds };
  const tally = new Tally();
  const logs = new LogImport(
    {
      ...{ ...shared, tally, staging: layout, limits: LIMITS, checkAborted: () => undefined, now: 0, next: new Int32Array(1) },
      ...{ userId: "ada", agentType: "echo", keepsAuthors: false, keepsModes: false, chosenVisibility: "private" },
      visibility: "private",
      ids: new SessionIds({ ...shared, copyKey, added, inPlaceLogs: [], hidden: [] }),
    },
    log.length,
  );
  await logs.open([{ name: "a.jsonl", size: log.length, read: () => [log] }]);
  const id = (await Array.fromAsync(logs.sessions()))[0]?.session?.id ?? "";
  return { id, isStaged: id !== "" && existsSync(layout.session(id)), omitted: tally.findings.omitted };
}

test("a further attempt reports the omitted parts of the sessions that the first one has added", async () => {
  const first = await attempt([]);
  expect(first).toMatchObject({ isStaged: true, omitted: [{ reason: OMITTED.branches, count: 1 }] });
  expect(await attempt([first.id])).toEqual({ ...first, isStaged: false });
});

test("the log of an agent that the gateway has run is skipped while its session exists, unless it is copied", async () => {
  expect(await attempt([], `/data/sessions/${EXISTING.id}/workspace`)).toMatchObject({
    isStaged: false,
    omitted: [{ reason: "logs from the workspaces of existing sessions", count: 1 }],
  });
  expect((await attempt([], `/workspaces/${EXISTING.id}`)).isStaged).toBe(false);
  expect((await attempt([], `/workspaces/${EXISTING.id}`, "copy")).isStaged).toBe(true);
  expect((await attempt([], `/workspaces/${DELETED.id}`)).isStaged).toBe(true);
});
