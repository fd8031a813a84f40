import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll } from "vitest";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import type { Config } from "../../core/config/environment.ts";
import { openTestGateway, startTestGateway, type TestGateway } from "../fixtures/test-gateway.ts";
import { type Endpoint, FIXTURES } from "./endpoints.ts";
import { uniqueName } from "./fixture.ts";
import { TestTenant } from "./test-tenant.ts";

/** Owner of every tenant, and operator of the gateway. */
export const OWNER = "ada";

/** Returns the options of a gateway on which the fixtures work, and its agents. */
export function sharedOptions() {
  const agents = new ScriptedAgents();
  // Budgets need an agent with a price.
  agents.catalogue.prices = () => [{ reserve: "1" }];
  const config: Partial<Config> = Object.assign({ operators: [OWNER] }, ...FIXTURES.map((fixture) => fixture.config));
  return { agents, options: { withTokens: true, catalogue: agents.catalogue, config } };
}

/**
 * Returns a function that provides tenants on the one gateway of a test file, which starts on the first call. The endpoints of a resource
 * share a tenant, unless their fixture asks for a private gateway. Without an endpoint, the tenant is new.
 */
export function shareTenants(): (endpoint?: Endpoint) => Promise<TestTenant> {
  const { agents, options } = sharedOptions();
  let shared: Promise<TestGateway> | undefined;
  const tenants = new Map<string, TestTenant>();
  afterAll(async () => {
    const gateway = await shared;
    await gateway?.close();
    if (gateway !== undefined) await rm(gateway.dataDir, { recursive: true, force: true, maxRetries: 5 });
  });
  return async (endpoint) => {
    const settings = endpoint?.fixture.privateGateway;
    if (settings === undefined) {
      shared ??= mkdtemp(join(tmpdir(), "diminuendo-")).then((dataDir) => openTestGateway({ ...options, dataDir }));
      const key = endpoint?.resource ?? uniqueName();
      const tenant = tenants.get(key) ?? new TestTenant(await shared, agents, OWNER);
      tenants.set(key, tenant);
      return tenant;
    }
    // The owners join before the settings apply, because they may require an invitation.
    const before = new TestTenant(await startTestGateway(options), agents, OWNER);
    for (const tenant of [before, before.neighbor()]) await tenant.call("Me.read");
    await before.gateway.close();
    const gateway = await startTestGateway({ ...options, dataDir: before.gateway.dataDir, config: { ...options.config, ...settings } });
    return new TestTenant(gateway, agents, OWNER, before.id);
  };
}
