import { readdir, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { ComparisonPage, SessionPage } from "../../../generated/gateway/types.ts";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { comparisonClient, PATIENT, shellTeam, tableOf, taskOf, WORK } from "./testing/test-comparisons.ts";

test("kills during a fork, the turns and the test runs repeat no fork and no prompt", async () => {
  const dataDir = await temporaryFolder();
  const agents = join(dataDir, "agents.json");
  await writeFile(agents, JSON.stringify(shellTeam()));
  const gateway = await GatewayProcess.start({ dataDir, env: { AGENTS_FILE: agents, REPOSITORY_ROOTS: `*=${tmpdir()}` } });
  const crash = () => gateway.kill().then(() => gateway.restart());
  const api = comparisonClient(gateway);
  const origin = await api.open();
  const text = `echo once >> prompts; for i in $(seq 1200); do test -e go || sleep 0.1; done; ${taskOf(WORK)}`;
  api.start(origin, text).catch(() => undefined);
  // The folder of the second fork exists before that fork is complete.
  await expect.poll(async () => (await readdir(join(dataDir, "sessions"))).length, { ...PATIENT, interval: 2 }).toBe(3);
  await crash();

  const id = (await api.call<ComparisonPage>("GET", "/comparisons")).items[0]?.id ?? "";
  const { attempts } = await api.until(id, (one) => one.attempts.every(({ state }) => state === "running"));
  const paths = (name: string) => attempts.map(({ sessionId }) => join(dataDir, "sessions", sessionId, "workspace", name));
  const prompts = () => Promise.all(paths("prompts").map((path) => readFile(path, "utf8")));
  await expect.poll(prompts, PATIENT).toEqual(["once\n", "once\n"]);
  await crash();

  for (const path of paths("go")) await writeFile(path, "");
  await api.until(id, ({ state }) => state === "testing");
  await crash();

  expect(tableOf(await api.until(id))).toEqual(["passed failed failed", "passed passed passed", "passed failed passed"]);
  expect(await prompts()).toEqual(["once\n", "once\n"]);
  expect((await api.call<SessionPage>("GET", "/sessions")).items).toHaveLength(3);
  for (const { sessionId } of attempts) expect(await api.events(sessionId, "turn_started")).toHaveLength(1);
  await gateway.end("SIGTERM");
});
