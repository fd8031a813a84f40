import { expect } from "vitest";
import type { Holding } from "../../../generated/gateway/types.ts";
import { apiOf } from "../../features/tenants/testing/test-tenants.ts";
import { changeRows, registryPath } from "../../test/fixtures/disk-state.ts";
import { engine } from "../../test/fixtures/engine.ts";
import { startTestGateway, type TestGatewayOptions } from "../../test/fixtures/test-gateway.ts";

export const WAIT = { timeout: 30_000 };
/** Only SQLite has a file in which a test can do what an earlier version did. */
export const WAYS = engine.isPostgres ? ["this version"] : ["this version", "an earlier version"];

/** Starts a tenant with the owner Ada and the admin Bob. */
export async function startWithLeaver(options: TestGatewayOptions) {
  let gateway = await startTestGateway({ withTokens: true, ...options });
  const as = (name: string) => async (method: string, path: string, body?: object) => {
    const reply = await apiOf(gateway.url, `acme~${name}`)(method, path, body);
    expect(reply.status, JSON.stringify(reply.body)).toBeLessThan(300);
    return reply.body;
  };
  const [ada, bob] = [as("ada"), as("bob")];
  for (const api of [ada, bob]) await api("GET", "me");
  await ada("PATCH", "members/bob", { role: "admin" });
  const holdings = async () =>
    (await ada("GET", "members/bob/holdings")).items.map(({ kind, id, name = id }: Holding) => `${kind} ${name}`).sort();
  const remove = async (way: string) => {
    if (way === "this version") {
      await ada("DELETE", "members/bob");
      // The job runs afterwards.
      await ada("POST", "members", { userId: "bob", role: "admin" });
      return;
    }
    await gateway.close();
    changeRows(registryPath(gateway.dataDir, "acme"), "UPDATE members SET removed = 1 WHERE user_id = 'bob'");
    gateway = await startTestGateway({ withTokens: true, ...options, dataDir: gateway.dataDir });
  };
  return { gateway, ada, bob, holdings, remove };
}
