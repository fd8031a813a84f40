import { expect } from "vitest";
import type { Automation, Project, RecordedRun } from "../../../generated/gateway/types.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { startClones } from "../../repositories/clones/testing/test-clones.ts";
import { GitServer, git, registerRepository } from "../../test/fixtures/git-repository.ts";
import type { TestGateway } from "../../test/fixtures/test-gateway.ts";

const test = testWith("bwrap");

async function post<Body>(gateway: TestGateway, path: string, body?: object): Promise<Body> {
  return (await (await gateway.request("POST", `/api/v1/${path}`, body && { body })).json()) as Body;
}

/** Creates an automation whose prompt is a shell command, and returns its first run when that has ended. */
async function runOnce(gateway: TestGateway, fields: object): Promise<RecordedRun> {
  const { id } = await post<Automation>(gateway, "automations", { name: "Test", agentType: "shell", ...fields });
  const run = await post<RecordedRun>(gateway, `automations/${id}/run`);
  const read = async () => (await (await gateway.request("GET", `/api/v1/automation-runs/${run.id}`)).json()) as RecordedRun;
  await expect.poll(read).toHaveProperty("endedAt");
  return read();
}

test("a read-only session fetches, but cannot push, even if it undoes git's settings, or after a restart", async () => {
  const server = await GitServer.start();
  const location = await server.add("acme/shop");
  const env = { SANDBOX: "required", SANDBOX_HOSTS: "none" };
  const { gateway } = await startClones(env);
  const { id: repositoryId } = await registerRepository(gateway, { kind: "git", location });
  const { id: projectId } = await post<Project>(gateway, "projects", { name: "Shop", source: { repositoryId } });
  const push = `git push origin HEAD; url=\${GIT_CONFIG_KEY_1#url.}; GIT_CONFIG_COUNT=1 git push "\${url%.insteadOf}" HEAD; true`;
  const prompt = `git fetch origin && echo fetched; git commit -q --allow-empty -m Work; ${push}`;
  const fields = { projectId, prompt, triggers: [{ type: "webhook", scheme: "none" }] };
  const branches = () => git(server.pathOf("acme/shop"), "for-each-ref", "--format=%(subject)");

  const { answer = "", sessionId = "", error } = await runOnce(gateway, fields);
  expect(error?.message).toContain("read-only");
  expect(answer).toContain("fetched");
  expect(answer.match(/This session is read-only/g)).toHaveLength(2);
  await gateway.close();
  const restarted = await startClones(env, gateway.dataDir);
  expect((await restarted.shell(sessionId, push)).match(/This session is read-only/g)).toHaveLength(2);
  expect(await branches()).not.toContain("Work");

  await runOnce(restarted.gateway, { ...fields, policy: { git: "write" } });
  expect(await branches()).toContain("Work");
});

test.each(["a list", "host"])("with %s as the operator's hosts, a run reaches only those of its automation", async (kind) => {
  const [first, second] = await Promise.all([GitServer.start(), GitServer.start()]);
  const urls = await Promise.all([first.add("acme/shop"), second.add("acme/shop")]);
  const hosts = urls.map((url) => new URL(url).host);
  const { gateway } = await startClones({ SANDBOX: "required", SANDBOX_HOSTS: kind === "host" ? kind : hosts.join(",") });
  const prompt = urls.map((url) => `git ls-remote ${url} >/dev/null 2>&1 && echo yes || echo no`).join("; ");
  const { answer, sessionId } = await runOnce(gateway, { prompt, policy: { hosts: hosts.slice(0, 1) } });
  expect([answer?.trim(), second.arrived]).toEqual(["yes\nno", []]);
  if (kind === "host") return;
  expect((await runOnce(gateway, { prompt })).answer?.trim()).toBe("yes\nyes");
  const beyond = await post(gateway, "automations", { name: "More", agentType: "shell", prompt, policy: { hosts: ["public"] } });
  expect(JSON.stringify(beyond)).toContain("The operator does not permit");

  await gateway.close();
  const { client } = await startClones({}, gateway.dataDir);
  await client.join(sessionId ?? "");
  expect(await client.runTurn(sessionId ?? "", prompt)).toMatchObject({
    type: "turn_error",
    message: expect.stringContaining("no sandbox"),
  });
});
