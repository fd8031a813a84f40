import { readFile, rename, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, onTestFinished, test, vi } from "vitest";
import { ScriptedAgents, type ScriptedTurn } from "../../agents/testing/scripted-agents.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { PATIENT } from "../../repositories/comparisons/testing/test-comparisons.ts";
import { landingClient } from "../../repositories/landings/testing/test-landings.ts";
import { Checkpoints } from "../../sessions/git/checkpoints.ts";
import { GitError } from "../../sessions/git/git.ts";
import { AccessTenant } from "../../test/fixtures/access-tenant.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";

const HOOKED = { name: "Tidy", prompt: "Go", triggers: [{ type: "webhook", scheme: "none" }] };
const INTO_FOLDER = { land: { way: "folder", skipReview: true } };
const REVIEWED = { land: { way: "folder" } };
const AT_SERVER = { land: { way: "remote", skipReview: true } };

/** Starts a gateway with a project whose tests fail if its notes say "broken". */
async function openProject(settings: object = { testCommand: "sh tests/notes.sh" }) {
  const agents = new ScriptedAgents();
  agents.catalogue.pricing = () => ({ reserve: "1", outputTokens: "1" });
  const config = { repositoryRoots: [{ tenantId: null, path: tmpdir() }] };
  const gateway = await startTestGateway({ withTokens: true, catalogue: agents.catalogue, config });
  const [tenant, location] = [
    await AccessTenant.on(gateway),
    await createRepository({ "notes.txt": "old", "tests/notes.sh": "! grep broken notes.txt" }),
  ];
  const { id: repositoryId } = await tenant.ok("ada", "POST repositories", { kind: "folder", location, ...settings });
  const { id: projectId } = await tenant.ok("ada", "POST projects", { name: "Shop", source: { repositoryId } });
  /** Starts a run of a new automation of Bob, whose agent has written the notes and is still working. */
  async function begin(notes: string, policy: object = INTO_FOLDER, triggers = HOOKED.triggers) {
    const body = { ...HOOKED, agentType: "scripted", projectId, policy, triggers };
    const path = `automations/${(await tenant.ok("bob", "POST automations", body)).id}`;
    const { id } = await tenant.ok("bob", `POST ${path}/run`);
    const read = () => tenant.ok("ada", `GET automation-runs/${id}`);
    const [turn, { sessionId }] = [await agents.next(), await read()];
    const workspace = new Layout(gateway.dataDir).workspace(sessionId);
    await writeFile(join(workspace, "notes.txt"), notes);
    const end = async (outcome?: Parameters<typeof turn.end>[0]) => {
      if (outcome === undefined) turn.succeed();
      else turn.end(outcome);
      await expect.poll(read, PATIENT).toHaveProperty("endedAt");
      return read();
    };
    return { path, sessionId, workspace, turn, end };
  }
  return { tenant, agents, location, repositoryId, begin, dataDir: gateway.dataDir, landings: landingClient(gateway, "acme~bob") };
}

test("the work of a run lands, although its agent cannot push", async () => {
  const { begin, landings, location } = await openProject();
  const { sessionId, end } = await begin("new");
  expect(await end()).toMatchObject({ status: "succeeded" });
  expect(await landings.until(sessionId)).toMatchObject({ state: "landed", subject: "Tidy", approvedBy: "bob", maxRounds: 3 });
  expect(await readFile(join(location, "notes.txt"), "utf8")).toBe("new");
});

test("a run whose only work is in a nested repository fails, and names it", async () => {
  const { begin } = await openProject();
  const { workspace, end } = await begin("old");
  await rename(await createRepository(), join(workspace, "vendor"));
  expect(await end()).toMatchObject({ status: "failed", error: { message: expect.stringContaining("cannot be committed: vendor") } });
});

test("a repair follows the policy, and only the hold notifies, until it ends", async () => {
  const { tenant, agents, begin, landings } = await openProject();
  const { sessionId, end } = await begin("broken");
  await end();
  const repair = await agents.next();
  const options = (["allow_once", "reject_once"] as const).map((kind) => ({ optionId: kind, name: kind, kind }));
  expect(await repair.output.requestPermission({ title: "Run a command", options })).toMatchObject({ optionId: "reject_once" });
  await tenant.ok("bob", "PUT me/notifications", { channels: { turnEnded: ["inbox"] } });
  repair.succeed();
  const inbox = async () => (await tenant.ok("bob", "GET inbox")).items;
  const text = `The landing is held. ${(await landings.until(sessionId)).message?.split(" The agent wrote: ")[0]}`;
  const open = { kind: "landingHeld", sessionId, title: "Tidy", text, closedAt: null };
  const closed = { ...open, closedAt: expect.any(String) };
  await expect.poll(inbox, PATIENT).toMatchObject([open]);
  await landings.approve(sessionId);
  (await agents.next()).succeed();
  await expect.poll(inbox, PATIENT).toMatchObject([open, closed]);
  await landings.stop(sessionId);
  await expect.poll(inbox, PATIENT).toMatchObject([closed, closed]);
});

/** Reports that a turn has cost so many credits. */
function spend({ output }: ScriptedTurn, credits: number): void {
  output.emit({ type: "usage.updated", inputTokens: 0, outputTokens: credits * 1000 });
}

test("repairs count towards the daily cost, once, and end at its limit", async () => {
  const { tenant, agents, begin, landings } = await openProject();
  const { path, sessionId, turn, end } = await begin("broken");
  await tenant.ok("bob", `PATCH ${path}`, { maxCostPerDay: "5" });
  spend(turn, 2);
  await end();
  const repair = await agents.next();
  for (const credits of [1, 2, 4]) spend(repair, credits);
  await repair.cancelled;
  const held = { state: "held", reason: "limit", message: expect.stringContaining("daily cost limit"), usage: { unchargedCredits: "4" } };
  expect(await landings.until(sessionId)).toMatchObject(held);
  await landings.approve(sessionId);
  await expect.poll(() => landings.latest(sessionId), PATIENT).toMatchObject({ ...held, repairs: 2 });
  await tenant.ok("bob", `PATCH ${path}`, { maxCostPerDay: "6" });
  const { id } = await tenant.ok("bob", `POST ${path}/run`);
  await expect.poll(() => tenant.ok("bob", `GET automation-runs/${id}`), PATIENT).toMatchObject({ heldBy: "dailyLimit" });
  await tenant.ok("bob", `PATCH ${path}`, { maxCostPerDay: "6.1" });
  await agents.next();
});

test("the only review of a run that lands counts towards the daily cost, and holds the landing at its limit", async () => {
  const { tenant, agents, begin, repositoryId, landings, dataDir } = await openProject();
  await tenant.ok("ada", `PATCH repositories/${repositoryId}`, { autoReview: { agentType: "scripted", maxRounds: 0 } });
  const { path, sessionId, turn, end } = await begin("new", REVIEWED, []);
  await tenant.ok("bob", `PATCH ${path}`, { maxCostPerDay: "5" });
  spend(turn, 1);
  await end();
  spend(await agents.next(), 4.5);
  expect(await landings.until(sessionId)).toMatchObject({ state: "held", message: expect.stringContaining("daily cost limit") });
  const { items } = await tenant.ok("bob", `GET sessions/${sessionId}/reviews`);
  expect(items).toHaveLength(1);
  const sql = "SELECT credential_scope, restrictions FROM sessions WHERE id = ?";
  const registry = new Database(new Layout(dataDir).registry("acme"), { readonly: true });
  onTestFinished(() => void registry.close());
  expect(Object.values(registry.prepare(sql).get(items[0].reviewerSessionId) ?? {})).toEqual(["shared", '{"git":"read"}']);
});

test("a run gets the automatic review if its landing was turned off meanwhile", async () => {
  const { tenant, begin, repositoryId, landings } = await openProject();
  await tenant.ok("ada", `PATCH repositories/${repositoryId}`, { autoReview: { agentType: "scripted", maxRounds: 0 } });
  const { path, sessionId, end } = await begin("new", REVIEWED, []);
  await tenant.ok("bob", `PATCH ${path}`, { policy: {} });
  await end();
  await expect
    .poll(() => tenant.ok("bob", `GET sessions/${sessionId}/reviews`), PATIENT)
    .toMatchObject({ items: [{ state: "reviewing" }] });
  expect(await landings.latest(sessionId)).toBeUndefined();
});

test("the work of a webhook does not land without a sandbox for its reviewer, even if the trigger is gone by then", async () => {
  const { tenant, begin, landings } = await openProject();
  const { path, sessionId, end } = await begin("new");
  await tenant.ok("bob", `PATCH ${path}`, { triggers: [], policy: REVIEWED });
  expect(await end()).toMatchObject({ status: "failed", error: { message: expect.stringContaining("needs a sandbox") } });
  expect(await landings.latest(sessionId)).toBeUndefined();
  const unknown = await tenant.call("bob", `PATCH ${path}`, { policy: { land: { way: "folder", reviewer: "nobody" } } });
  expect(unknown.text).toContain("AGENT_NOT_FOUND");
});

test("an automatic review counts towards the daily cost, and a run ends if that uses up the day meanwhile", async () => {
  const { tenant, agents, begin, repositoryId } = await openProject();
  await tenant.ok("ada", `PATCH repositories/${repositoryId}`, { autoReview: { agentType: "scripted", maxRounds: 0 } });
  const { path, sessionId, turn, end } = await begin("new", {}, []);
  await tenant.ok("bob", `PATCH ${path}`, { maxCostPerDay: "5" });
  spend(turn, 1);
  await end();
  const review = await agents.next();
  const { id } = await tenant.ok("bob", `POST ${path}/run`);
  const second = await agents.next();
  spend(review, 4.5);
  await review.cancelled;
  const failed = { state: "failed", message: expect.stringContaining("daily cost limit") };
  await expect.poll(() => tenant.ok("bob", `GET sessions/${sessionId}/reviews`), PATIENT).toMatchObject({ items: [failed] });
  spend(second, 1);
  await second.cancelled;
  const stopped = { status: "failed", cost: "1", error: { code: "BUDGET_EXCEEDED" } };
  await expect.poll(() => tenant.ok("bob", `GET automation-runs/${id}`), PATIENT).toMatchObject(stopped);
});

test.each(["before", "after"])("a landing is a holding, and an owner is notified if its approver is removed %s the hold", async (when) => {
  const { tenant, agents, begin, landings } = await openProject();
  const { sessionId, end } = await begin("broken");
  await end();
  const [repair, { id }] = [await agents.next(), await landings.latest(sessionId)];
  const heldBy = async (userId: string) => (await tenant.ok("ada", `GET members/${userId}/holdings`)).items;
  const holding = { kind: "landing", id, sessionId, outcome: "stopped" };
  expect(await heldBy("bob")).toContainEqual(holding);
  expect(await heldBy("ada")).not.toContainEqual(holding);
  const holdsIn = async (userId: string) =>
    (await tenant.ok(userId, "GET inbox")).items.filter(({ kind }: { kind: string }) => kind === "landingHeld");
  if (when === "after") {
    repair.succeed();
    await expect.poll(() => holdsIn("bob"), PATIENT).toHaveLength(1);
  }
  await tenant.ok("ada", "DELETE members/bob");
  if (when === "before") repair.succeed();
  await expect.poll(() => holdsIn("ada"), PATIENT).toMatchObject([{ sessionId, closedAt: null }]);
  await tenant.ok("ada", `POST sessions/${sessionId}/landings/${id}/stop`);
  await expect.poll(() => holdsIn("ada"), PATIENT).toMatchObject([{ closedAt: expect.any(String) }]);
  expect(await heldBy("bob")).not.toContainEqual(holding);
});

test("a run fails if its landing cannot start, and tries none without changes, success or consent", async () => {
  const { tenant, begin } = await openProject({});
  const failure = (code: string, text: string) => ({ status: "failed", error: { code, message: expect.stringContaining(text) } });
  expect(await (await begin("new")).end()).toMatchObject(failure("INVALID_STATE", "could not start. The repository has no test command"));
  expect(await (await begin("old")).end()).toMatchObject({ status: "succeeded" });
  expect(await (await begin("new", AT_SERVER)).end()).toMatchObject(failure("INVALID_MESSAGE", "Its option way must be one of: folder."));
  const broken = { kind: "failed", code: "AGENT_FAILED", message: "Broken." } as const;
  expect(await (await begin("new")).end(broken)).toMatchObject(failure(broken.code, broken.message));
  for (const [before, policy] of [
    [INTO_FOLDER, {}],
    [{}, INTO_FOLDER],
  ]) {
    const { path, end } = await begin("new", before);
    await tenant.ok("bob", `PATCH ${path}`, { policy });
    expect(await end()).toMatchObject({ status: "succeeded" });
  }

  const unread = await begin("new");
  const take = vi.spyOn(Checkpoints.prototype, "current").mockRejectedValue(new GitError("The disk is full."));
  expect(await unread.end()).toMatchObject(failure("INVALID_STATE", "The disk is full."));
  take.mockRestore();

  const steered = await begin("new");
  await (await tenant.gateway.connect("acme~eve")).request({ type: "steer", sessionId: steered.sessionId, content: "Also this" }, "ack");
  expect(await steered.end()).toMatchObject(failure("FORBIDDEN", "Another member"));
  for (const permission of ["credential:manage", "session:write"] as const) {
    const { end } = await begin("new", AT_SERVER);
    await tenant.limitBob(permission);
    expect(await end()).toMatchObject(failure("FORBIDDEN", permission));
    await tenant.limitBob();
  }
});

test("whoever directs an automation must be allowed its landings", async () => {
  const tenant = await AccessTenant.open();
  const { id: projectId } = await tenant.ok("ada", "POST projects", { name: "Shop" });
  const body = { ...HOOKED, projectId, policy: AT_SERVER };
  const { id } = await tenant.expectNeeds(["session:read", "credential:manage"], ["POST automations", body], "automations");
  const path = `automations/${id}`;
  await tenant.limitBob("credential:manage");
  await tenant.expectDenied("bob", [`PATCH ${path}`, { prompt: "Other" }], "credential:manage", path);
  for (const action of ["run", "resume", "rotate-url"])
    await tenant.expectDenied("bob", [`POST ${path}/${action}`], "credential:manage", path);
  expect(await tenant.ok("bob", `GET ${path}`)).not.toHaveProperty("webhookUrl");
  const policy = { land: { way: "pull_request", stopBeforeMerge: true, skipReview: true } };
  expect(await tenant.ok("bob", `PATCH ${path}`, { policy })).toMatchObject({
    policy: { land: { maxRounds: 3 } },
    webhookUrl: expect.any(String),
  });
  await tenant.expectDenied("bob", [`PATCH ${path}`, { policy: AT_SERVER }], "credential:manage", path);
});

test("settings that a landing would ignore are rejected", async () => {
  const tenant = await AccessTenant.open({ catalogue: new ScriptedAgents().catalogue });
  const { id: projectId } = await tenant.ok("ada", "POST projects", { name: "Shop" });
  const landing = (fields: object) => ({ policy: { land: { way: "folder", ...fields } } });
  for (const [path, fields] of [
    ["/projectId", { projectId: undefined }],
    ["/policy/land", { session: "own" }],
    ["/policy/land", { prompt: undefined, steps: [{ type: "agent", name: "work", prompt: "Go" }] }],
    ["/policy/land", { review: { repositoryId: projectId } }],
    ["/policy/land", { github: { post: "pullRequest" } }],
    ["/policy/land/permissions", landing({ permissions: "allow" })],
    ["/policy/land/stopBeforeMerge", landing({ stopBeforeMerge: true })],
    ["/policy/land/skipReview", landing({ reviewer: "scripted", skipReview: true })],
    ["/policy/land/reviewer", landing({})],
    ["/policy/land/reviewer", { ...landing({ reviewer: "scripted" }), triggers: [{ type: "event", types: ["turn.failed"] }] }],
    ["/policy/land/maxCost", landing({ maxCost: "1" })],
  ] as const) {
    const { status, text } = await tenant.call("ada", "POST automations", {
      ...HOOKED,
      agentType: "scripted",
      projectId,
      policy: INTO_FOLDER,
      ...fields,
    });
    expect([status, text]).toEqual([400, expect.stringContaining(`"/body${path}"`)]);
  }
});
