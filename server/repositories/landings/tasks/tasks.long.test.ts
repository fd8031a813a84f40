import { writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { NewLanding, TurnQueue } from "../../../../generated/gateway/types.ts";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { GatewayProcess } from "../../../test/fixtures/gateway-process.ts";
import { createRepository } from "../../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { PATIENT } from "../../comparisons/testing/test-comparisons.ts";
import { sh } from "../../deliveries/testing/test-review.ts";
import { reviewClient } from "../../reviews/testing/test-reviews.ts";
import { createGates, entriesOf, writeHooks } from "../testing/gates.ts";
import { answer } from "../testing/reviewed-landings.ts";
import { landingAgents, landingClient, SHOP, TEST_COMMAND } from "../testing/test-landings.ts";

const LIMIT_MS = 5 * 3_600_000;

test("a kill in each phase of a task repeats no turn and no review, and strands no successor", async () => {
  const [dataDir, gates] = await Promise.all([temporaryFolder(), createGates()]);
  const folder = await createRepository({ ...SHOP, "review.sh": `${gates.at("review")}; ${answer()}` });
  for (const name of ["post-merge", "pre-commit", "post-commit"]) writeHooks(join(folder, ".git"), { [name]: gates.at(name) });
  const AGENTS_FILE = join(dataDir, "agents.json");
  writeFileSync(AGENTS_FILE, JSON.stringify(landingAgents()));
  const gateway = await GatewayProcess.start({ dataDir, env: { AGENTS_FILE, SANDBOX: "off" } });
  const api = landingClient(gateway);
  const commands = { setupCommand: `${gates.at("set-up")}; cp package.json .git/installed || true`, testCommand: TEST_COMMAND };
  const { id: repositoryId } = await api.post("/repositories", { kind: "folder", location: folder, ...commands });
  const startTask = (commitMessage: string, script: string, after: string[] = []) =>
    api.task(repositoryId, script, { commitMessage, after });
  /** Kills the gateway at one gate, and restarts it with another one closed. */
  async function killAt(name: string, next?: string): Promise<void> {
    await gates.reached(name, () => api.call("GET", "/landings"));
    await gateway.kill();
    if (next !== undefined) gates.close(next);
    await gateway.restart();
    gates.open(name);
  }

  gates.close("first");
  const first = await startTask("First", `${gates.at("first")}; echo {} > package.json`);
  const second = await startTask("Second", `${gates.at("turn")}; cat .git/installed >> notes.txt`, [first]);
  const third = await startTask("Third", "echo Third >> notes.txt", [second]);
  await killAt("first", "post-merge");
  // The folder has the first task, and its landing does not know that yet.
  await gates.reached("post-merge");
  await expect.poll(() => api.latest(second)).toMatchObject({ state: "waiting", waitsFor: first });
  await killAt("post-merge", "post-merge");

  // The second task: the update of its branch, the set-up, the turn, the commit and the review.
  await gates.passed("post-merge");
  await killAt("post-merge", "set-up");
  await killAt("set-up", "turn");
  await killAt("turn", "pre-commit");
  await killAt("pre-commit", "post-commit");
  await killAt("post-commit", "review");
  await killAt("review");

  for (const id of [first, second, third]) {
    expect(await api.until(id)).toMatchObject({ state: "landed", repairs: 0 });
    expect([(await api.events(id, "turn_started")).length, (await reviewClient(gateway).list(id)).length]).toEqual([1, 1]);
  }
  expect([await entriesOf(folder), await sh(folder, "cat notes.txt")]).toEqual([["First", "Second", "Third"], "Notes\n{}\nThird"]);
});

test("a task waits through a usage limit and a restart, which do not count towards its minutes", async () => {
  const [agents, folder] = [new ScriptedAgents(), await createRepository(SHOP)];
  let aheadMs = 0;
  const now = () => Date.now() + aheadMs;
  const options = { catalogue: agents.catalogue, now, config: { repositoryRoots: [{ tenantId: null, path: tmpdir() }] } };
  let gateway = await startTestGateway(options);
  let api = landingClient(gateway);
  const { id: repositoryId } = await api.post("/repositories", { kind: "folder", location: folder, testCommand: TEST_COMMAND });
  async function startTask(task: string, fields: NewLanding = {}): Promise<string> {
    const { id } = await api.post("/sessions", { agentType: "scripted", source: { repositoryId } });
    await api.land(id, { task, commitMessage: task, skipReview: true, ...fields });
    return id;
  }
  const write = (id: string, name: string) => writeFileSync(join(gateway.workspaceOf(id), name), "Text\n");
  const first = await startTask("First");
  const second = await startTask("Second", { after: [first] });

  const limited = await agents.next();
  write(first, "before.txt");
  const pause = { reason: "usageLimit", resetsAt: new Date(now() + LIMIT_MS).toISOString() } as const;
  limited.end({ kind: "failed", code: "AGENT_FAILED", message: "Limit.", pause, limitsSignIn: true });
  await expect.poll(() => api.call<TurnQueue>("GET", `/sessions/${first}/queue`), PATIENT).toMatchObject({ pause });
  await gateway.close();
  gateway = await startTestGateway({ ...options, dataDir: gateway.dataDir });
  api = landingClient(gateway);
  await expect.poll(() => api.latest(first), PATIENT).toMatchObject({ state: "working", message: expect.stringContaining("usage limit") });
  for (const id of [first, second]) expect(await api.latest(id)).not.toHaveProperty("needsPerson");

  aheadMs += LIMIT_MS;
  for (const id of [first, second]) {
    const turn = await agents.next();
    write(id, `${id}.txt`);
    turn.succeed();
    expect(await api.until(id)).toMatchObject({ state: "landed" });
  }
  expect(await api.events(second, "turn_started")).toHaveLength(1);
  expect([await entriesOf(folder), await sh(folder, "cat before.txt")]).toEqual([["First", "Second"], "Text"]);
});

test("a landing whose reviewer waits for a usage limit blocks no other", async () => {
  const [agents, folder] = [new ScriptedAgents(), await createRepository(SHOP)];
  const gateway = await startTestGateway({
    catalogue: agents.catalogue,
    config: { repositoryRoots: [{ tenantId: null, path: tmpdir() }] },
  });
  const api = landingClient(gateway);
  const { id: repositoryId } = await api.post("/repositories", { kind: "folder", location: folder, testCommand: TEST_COMMAND });
  const create = async () => (await api.post("/sessions", { agentType: "scripted", source: { repositoryId } })).id;
  const [task, broken] = [await create(), await create()];
  await api.land(task, { task: "Write." });
  const writing = await agents.next();
  writeFileSync(join(gateway.workspaceOf(task), "new.txt"), "Text\n");
  writing.succeed();
  const pause = { reason: "usageLimit", resetsAt: new Date(Date.now() + LIMIT_MS).toISOString() } as const;
  (await agents.next()).end({ kind: "failed", code: "AGENT_FAILED", message: "Limit.", pause, limitsSignIn: true });

  // A landing that fails goes behind those that are active.
  writeFileSync(join(gateway.workspaceOf(broken), "tests/broken.sh"), "false\n");
  await api.land(broken, { maxRounds: 0 });
  expect(await api.until(broken)).toMatchObject({ state: "held", reason: "limit" });
  const paused = () => api.latest(task);
  await expect.poll(paused, PATIENT).toMatchObject({ state: "reviewing", message: expect.stringContaining("usage limit") });
  expect(await paused()).not.toHaveProperty("needsPerson");
});
