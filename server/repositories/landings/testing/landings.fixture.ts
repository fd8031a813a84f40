import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { type Fixture, type FixtureTenant, onceIfKept, oncePerTest, uniqueName } from "../../../test/endpoints/fixture.ts";
import { commitFiles, createRepository } from "../../../test/fixtures/git-repository.ts";
import { PATIENT } from "../../comparisons/testing/test-comparisons.ts";
import { whenDone } from "../../reviews/testing/reviews.fixture.ts";

const repository = oncePerTest(async (tenant) =>
  tenant.call("Repositories.create", { body: { kind: "folder", location: await createRepository(), testCommand: "true" } }),
);

/** Returns a session whose work conflicts with its base, so that a landing runs no tests and never writes the folder. */
async function conflicting(tenant: FixtureTenant, agentType = "echo") {
  const [{ id: repositoryId, location }, name] = [await repository(tenant), uniqueName()];
  const path = { sessionId: (await tenant.call("Sessions.create", { body: { agentType, source: { repositoryId } } })).id };
  await expect.poll(async () => (await tenant.call("Sessions.read", { path })).source.state, PATIENT).toBe("ready");
  await writeFile(join(tenant.gateway.workspaceOf(path.sessionId), name), "Work\n");
  await commitFiles(location, { [name]: "Base\n" });
  return { name, path, body: { tree: (await tenant.call("SessionChanges.list", { path })).to } };
}

const held = onceIfKept(async (tenant) => {
  const { path, body } = await conflicting(tenant);
  const { id: landingId } = await tenant.call("Landings.create", { path, body: { ...body, maxRounds: 0 } });
  await expect.poll(async () => (await tenant.call("Sessions.read", { path })).landing.state, PATIENT).toBe("held");
  await whenDone(tenant, "landing.announce");
  return { path: { ...path, landingId }, body };
});

/** The agent leaves the conflict as it is. */
const repaired = onceIfKept(async (tenant) => {
  const { path, body } = await conflicting(tenant);
  const { id: landingId } = await tenant.call("Landings.create", { path, body: { ...body, maxRounds: 1 } });
  await expect.poll(async () => (await tenant.call("Sessions.read", { path })).landing.state, PATIENT).toBe("held");
  await whenDone(tenant, "landing.announce");
  return { path: { ...path, landingId } };
});

/** The agent resolves the conflict with a new line. */
const unread = onceIfKept(async (tenant) => {
  const { name, path, body } = await conflicting(tenant, "scripted");
  const { id: landingId } = await tenant.call("Landings.create", { path, body });
  let turn = await tenant.agents.next();
  while (!turn.input.text.includes(name)) turn = await tenant.agents.next();
  await writeFile(join(tenant.gateway.workspaceOf(path.sessionId), name), "New\n");
  turn.succeed();
  await expect.poll(async () => (await tenant.call("Sessions.read", { path })).landing.reason, PATIENT).toBe("unread");
  await whenDone(tenant, "landing.announce");
  return { path: { ...path, landingId }, body: { reviewer: "echo" } };
});

/** The tests of the base fail. */
const waiting = onceIfKept(async (tenant) => {
  const body = { kind: "folder", location: await createRepository(), testCommand: "false" };
  const source = { repositoryId: (await tenant.call("Repositories.create", { body })).id };
  const path = { sessionId: (await tenant.call("Sessions.create", { body: { agentType: "echo", source } })).id };
  await expect.poll(async () => (await tenant.call("Sessions.read", { path })).source.state, PATIENT).toBe("ready");
  await writeFile(join(tenant.gateway.workspaceOf(path.sessionId), "work"), "Work\n");
  const { to: tree } = await tenant.call("SessionChanges.list", { path });
  const { id: landingId } = await tenant.call("Landings.create", { path, body: { tree } });
  await expect.poll(async () => (await tenant.call("Sessions.read", { path })).landing.state, PATIENT).toBe("waiting");
  await whenDone(tenant, "landing.announce");
  return { path: { ...path, landingId } };
});

const unapproved = onceIfKept(async (tenant) => {
  const { path, body } = await conflicting(tenant);
  return { path, body };
});

export default {
  requests: {
    "Landings.create": unapproved,
    "Landings.approve": held,
    "Landings.reject": repaired,
    "Landings.retry": waiting,
    "Landings.review": unread,
    "Landings.list": async (tenant) => {
      await held(tenant);
      return { hasItems: true };
    },
    Landings: async (tenant) => ({ path: (await held(tenant)).path }),
    "SessionTests.run": async (tenant) => ({ path: (await unapproved(tenant)).path }),
    "SessionTests.read": async (tenant) => {
      const { path } = await unapproved(tenant);
      await tenant.call("SessionTests.run", { path });
      await whenDone(tenant, "session.test");
      return { path };
    },
  },
} satisfies Fixture;
