import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { type Fixture, type FixtureTenant, onceIfKept, oncePerTest, uniqueName } from "../../../test/endpoints/fixture.ts";
import { createRepository } from "../../../test/fixtures/git-repository.ts";
import { PATIENT } from "../../comparisons/testing/test-comparisons.ts";
import { answerWith } from "./test-reviews.ts";

const repository = oncePerTest(async (tenant) =>
  tenant.call("Repositories.create", { body: { kind: "folder", location: await createRepository(), testCommand: "test ! -e a.test.sh" } }),
);

/** Waits until the tenant has no job of a type. */
export async function whenDone(tenant: FixtureTenant, type: string): Promise<void> {
  await expect.poll(async () => (await tenant.call("Jobs.list", { query: { type } })).items, PATIENT).toEqual([]);
}

async function changed(tenant: FixtureTenant) {
  const source = { repositoryId: (await repository(tenant)).id };
  const path = { sessionId: (await tenant.call("Sessions.create", { body: { agentType: "echo", source } })).id };
  await expect.poll(async () => (await tenant.call("Sessions.read", { path })).source.state, PATIENT).toBe("ready");
  await writeFile(join(tenant.gateway.workspaceOf(path.sessionId), "a.txt"), "Changed\n");
  await tenant.call("SessionChanges.list", { path });
  return { path };
}

async function running(tenant: FixtureTenant) {
  const [{ path }, text] = [await changed(tenant), uniqueName()];
  const { id: reviewId } = await tenant.call("Reviews.create", { path, body: { agentType: "scripted", text } });
  let turn = await tenant.agents.next();
  while (!turn.input.text.includes(text)) turn = await tenant.agents.next();
  await whenDone(tenant, "review.announce");
  return { path: { ...path, reviewId }, turn };
}

/** Returns a review with one reproduced finding. */
const ready = onceIfKept(async (tenant) => {
  const { path, turn } = await running(tenant);
  const { reviewerSessionId: sessionId } = await tenant.call("Reviews.read", { path });
  await writeFile(join(tenant.gateway.workspaceOf(sessionId), "a.test.sh"), "false\n");
  answerWith(turn, [{ testPath: "a.test.sh" }]);
  await expect.poll(async () => (await tenant.call("Reviews.read", { path })).state, PATIENT).toBe("ready");
  await expect.poll(async () => (await tenant.call("Sessions.read", { path: { sessionId } })).archived, PATIENT).toBe(true);
  await whenDone(tenant, "review.announce");
  return { path };
});

const [unreviewed, stoppable, shared] = [onceIfKept(changed), onceIfKept(running), oncePerTest(ready)];

export default {
  requests: {
    "Reviews.create": async (tenant) => ({ ...(await unreviewed(tenant)), body: { agentType: "scripted" } }),
    "Reviews.estimate": unreviewed,
    "Reviews.list": async (tenant) => ({ path: { sessionId: (await shared(tenant)).path.sessionId }, hasItems: true }),
    "Reviews.read": shared,
    "Reviews.stop": async (tenant) => ({ path: (await stoppable(tenant)).path }),
    Reviews: ready,
  },
} satisfies Fixture;
