import { expect, test } from "vitest";
import { startThreeGateways, statusesOf } from "./tenants/testing/three-gateways.ts";
import type { ClusterGateway } from "./testing/test-cluster.ts";

const get = (gateway: ClusterGateway, token = "acme~ada") => gateway.request("GET", "/api/v1/me", { token });

test("the limits of a caller hold for all gateways together", async () => {
  const { cluster, all, a, b, c } = await startThreeGateways({ config: { readLimit: 10 } });
  const leftAt = async (gateway: ClusterGateway) => /r=(\d+);t=[1-9]/.exec((await get(gateway)).headers.get("ratelimit") ?? "")?.[1];
  expect([await leftAt(a), await leftAt(b), await leftAt(c)]).toEqual(["9", "8", "7"]);
  const burst = all.flatMap((gateway) => Array.from({ length: 5 }, () => get(gateway)));
  expect(await statusesOf(burst)).toEqual([...Array(7).fill(200), ...Array(8).fill(429)]);
  expect((await get(b, "acme~bob")).status).toBe(200);

  // The window ends, and the clock of the database is set back.
  for (const end of ["now()", "now() + interval '1 hour'"]) {
    await cluster.query(`UPDATE counters SET ends_at = ${end}`);
    expect([await leftAt(c), await leftAt(a)]).toEqual(["9", "8"]);
  }

  // A class without a limit is not counted.
  await cluster.query("DELETE FROM counters");
  expect((await a.request("POST", "/api/v1/sessions", { token: "acme~ada", body: { agentType: "echo" } })).status).toBe(201);
  expect(await cluster.query("SELECT FROM counters")).toEqual([]);

  // Without the shared count, each gateway uses its own.
  await cluster.query("DROP TABLE counters");
  const alone = Array.from({ length: 11 }, () => get(a, "globex~eve"));
  expect(await statusesOf(alone)).toEqual([...Array(10).fill(200), 429]);
});
