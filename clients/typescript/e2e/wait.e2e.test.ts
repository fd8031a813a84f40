import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { SHELL_AGENT } from "../../../server/agents/sandbox/testing/shell-agent-entry.ts";
import { createRepository } from "../../../server/test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { RestClient } from "../src/index.ts";

test("the waits for a landing and a review return while their agent asks, and continue after the answer", async () => {
  const AGENTS_FILE = join(await temporaryFolder(), "agents.json");
  const findings = [{ path: "hello.mjs", severity: "high", claim: "It is rude." }];
  await writeFile(AGENTS_FILE, JSON.stringify({ critic: { ...SHELL_AGENT, env: { SCRIPT: `echo '${JSON.stringify({ findings })}'` } } }));
  const rest = new RestClient({ url: (await GatewayProcess.start({ AGENTS_FILE })).url });
  const folder = { kind: "folder", location: await createRepository({ "tests/all.sh": "true\n" }), testCommand: "true" } as const;
  const source = { repositoryId: (await rest.repositories.create({ body: folder })).body.id };
  expect((await rest.repositories.wait(source)).body.state).toBe("ready");
  const create = async () => (await rest.sessions.create({ body: { agentType: "coding-agent", source } })).body.id;

  const task = await create();
  const started = await rest.landings.create({ sessionId: task, body: { task: "/hello Ada", skipReview: true } });
  const landing = { sessionId: task, landingId: started.body.id };
  expect((await rest.landings.wait(landing)).body).toMatchObject({ state: "working", needsPerson: true });
  const pending = async () => (await rest.activity.list({ waiting: true })).body.items[0]?.pendingRequests[0]?.requestId;
  await expect.poll(pending).toBeDefined();
  await rest.sessions.answer({ sessionId: task, body: { requestId: (await pending()) ?? "", optionId: "allow" } });
  const { body: landed } = await rest.landings.wait(landing, { untilFinal: true });
  expect([landed.state, landed.needsPerson]).toEqual(["landed", undefined]);

  const sessionId = await create();
  await rest.turns.run({ body: { sessionId, text: "/hello Bob" } });
  const review = { sessionId, reviewId: (await rest.reviews.create({ sessionId, body: { agentType: "critic" } })).body.id };
  expect((await rest.reviews.wait(review)).body.state).toBe("ready");
  await rest.reviews.send({ ...review, body: { numbers: [1] } });
  expect((await rest.reviews.wait(review)).body).toMatchObject({ state: "fixing", needsPerson: true });
});
