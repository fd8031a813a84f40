import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { type Fixture, type FixtureTenant, onceIfKept, oncePerTest, uniqueName } from "../../../test/endpoints/fixture.ts";
import { createRepository } from "../../../test/fixtures/git-repository.ts";
import { PATIENT } from "./test-comparisons.ts";

const twice = (agentType: string) => [{ agentType }, { agentType }];

async function started(tenant: FixtureTenant, agentType: string, fields: object = {}) {
  const { id: sessionId } = await tenant.call("Sessions.create", { body: { agentType: "echo", name: "Compared", ...fields } });
  const text = uniqueName();
  const { id, attempts } = await tenant.call("Comparisons.create", { path: { sessionId }, body: { text, attempts: twice(agentType) } });
  return { path: { comparisonId: id }, sessionId: attempts[0].sessionId, text };
}

async function running(tenant: FixtureTenant, fields: object = {}) {
  const { text, ...ids } = await started(tenant, "scripted", fields);
  const turns = [];
  while (turns.length < 2) {
    const turn = await tenant.agents.next();
    if (turn.input.text === text) turns.push(turn);
  }
  return { ...ids, turns };
}

async function whenReady(tenant: FixtureTenant, path: { comparisonId: string }) {
  await expect.poll(async () => (await tenant.call("Comparisons.read", { path })).state, PATIENT).toBe("ready");
}

const ready = onceIfKept(async (tenant) => {
  const { path, sessionId } = await started(tenant, "echo");
  await whenReady(tenant, path);
  return { path, sessionId };
});

/** Returns a comparison whose first attempt fails the existing tests. */
const tested = onceIfKept(async (tenant) => {
  const { id: repositoryId } = await tenant.call("Repositories.create", {
    body: { kind: "folder", location: await createRepository(), testCommand: "test ! -e a.txt" },
  });
  const { path, sessionId, turns } = await running(tenant, { source: { repositoryId } });
  await writeFile(join(tenant.gateway.workspaceOf(sessionId), "a.txt"), "Changed\n");
  for (const turn of turns) turn.succeed();
  await whenReady(tenant, path);
  return { path, sessionId };
});

const shared = oncePerTest(tested);
const naming = ({ path, sessionId }: Awaited<ReturnType<typeof ready>>) => ({ path, body: { sessionId } });

export default {
  requests: {
    "Comparisons.create": () => ({ body: { attempts: twice("echo") } }),
    "Comparisons.estimate": () => ({ body: { attempts: twice("echo") } }),
    "Comparisons.list": () => ({}),
    "Comparisons.readRun": async (tenant) => {
      const { path } = await shared(tenant);
      return { path: { ...path, runId: (await tenant.call("Comparisons.read", { path })).base.tests[0].id } };
    },
    "Comparisons.changes": async (tenant) => {
      const { path, sessionId } = await shared(tenant);
      return { path, query: { from: "base", to: sessionId } };
    },
    "Comparisons.diff": async (tenant) => {
      const { path, sessionId } = await shared(tenant);
      return { path, query: { from: "base", to: sessionId, path: "a.txt" } };
    },
    "Comparisons.feedback": async (tenant) => naming(await tested(tenant)),
    "Comparisons.keep": async (tenant) => naming(await ready(tenant)),
    "Comparisons.stop": async (tenant) => ({ path: (await running(tenant)).path }),
    Comparisons: async (tenant) => ({ path: (await ready(tenant)).path }),
  },
} satisfies Fixture;
