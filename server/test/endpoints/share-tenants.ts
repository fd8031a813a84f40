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
  agents.catalogue.add({ priced: { runtime: "demo", script: "echo", pricing: { reserve: "1" } } });
  const config: Partial<Config> = Object.assign({ operators: [OWNER] }, ...FIXTURES.map((fixture) => fixture.config));
  return { agents, options: { withTokens: true, catalogue: agents.catalogue, config } };
}

/**
 * Returns a function that provides tenants on the gateways of a test file, which start on first use. The endpoints of a resource share a
 * tenant, unless they end their gateway. Without an endpoint, the tenant is new.
 */
export function shareTenants(): (endpoint?: Endpoint) => Promise<TestTenant> {
  const { agents, options } = sharedOptions();
  const gateways: TestGateway[] = [];
  let shared: Promise<TestGateway> | undefined;
  const tenants = new Map<string, Promise<TestTenant>>();
  afterAll(async () => {
    for (const gateway of gateways) await gateway.close();
    for (const { dataDir } of gateways) await rm(dataDir, { recursive: true, force: true, maxRetries: 5 });
  });
  const open = async (settings: Partial<Config> = {}, folder?: string) => {
    const dataDir = folder ?? (await mkdtemp(join(tmpdir(), "diminuendo-")));
    const gateway = await openTestGateway({ ...options, dataDir, config: { ...options.config, ...settings } });
    gateways.push(gateway);
    return gateway;
  };
  const newTenant = async (settings?: Partial<Config>) => {
    if (settings === undefined) {
      shared ??= open();
      return new TestTenant(await shared, agents, OWNER);
    }
    // The owners join before the settings apply, because they may require an invitation.
    const before = new TestTenant(await open(), agents, OWNER);
    for (const tenant of [before, before.neighbor()]) await tenant.call("Me.read");
    await before.gateway.close();
    return new TestTenant(await open(settings, before.gateway.dataDir), agents, OWNER, before.id);
  };
  return async (endpoint) => {
    if (endpoint?.fixture.endsGateway) return new TestTenant(await startTestGateway(options), agents, OWNER);
    const key = endpoint?.resource ?? uniqueName();
    const tenant = tenants.get(key) ?? newTenant(endpoint?.fixture.privateGateway);
    tenants.set(key, tenant);
    return tenant;
  };
}
