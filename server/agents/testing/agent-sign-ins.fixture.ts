import { join } from "node:path";
import { expect } from "vitest";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { ON_DISK } from "../../core/util/small-files.ts";
import { type Fixture, type Prepare, uniqueName } from "../../test/endpoints/fixture.ts";

type Resource = "AgentSignIns" | "PersonalSignIns";

const AGENT = { agentType: "scripted" };

const waiting = (resource: Resource) => async (tenant: Parameters<Prepare>[0]) => {
  await tenant.call("Me.read");
  const path = { signInId: (await tenant.call(`${resource}.start`, { body: AGENT })).id };
  await expect.poll(async () => (await tenant.call(`${resource}.read`, { path })).needsCode).toBe(true);
  return { path };
};

const signedIn =
  (resource: Resource): Prepare =>
  async (tenant) => {
    const { path } = await waiting(resource)(tenant);
    await tenant.call(`${resource}.sendCode`, { path });
    await expect.poll(async () => (await tenant.call(`${resource}.read`, { path })).status).toBe("complete");
    return { path: AGENT };
  };

/** Stores a sign-in for all tenants, as version 0.4.0 did. */
const unused: Prepare = async (tenant) => {
  const { cluster, dataDir } = tenant.gateway;
  await tenant.call("Me.read");
  const [agentType, { signIns }] = [uniqueName(), cluster?.storage.layout ?? new Layout(dataDir)];
  await (cluster?.storage.files.keys ?? ON_DISK).addFolder(join(signIns, `${agentType}@1`), new Map([["token", "word"]]));
  return { path: { agentType } };
};

export default {
  hasGlobalIds: true,
  requests: {
    "AgentSignIns.start": (tenant) => tenant.call("Me.read").then(() => ({ body: AGENT })),
    AgentSignIns: waiting("AgentSignIns"),
    "SignedInAgents.claim": unused,
    SignedInAgents: signedIn("AgentSignIns"),
    "PersonalSignIns.start": () => ({ body: AGENT }),
    PersonalSignIns: waiting("PersonalSignIns"),
    PersonalSignedInAgents: signedIn("PersonalSignIns"),
  },
} satisfies Fixture;
