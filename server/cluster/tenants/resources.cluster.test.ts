import { test } from "vitest";
import { endpointsWith, expectNoLostUpdate, expectOneWinner } from "../../test/endpoints/concurrent-writes.ts";
import { OWNER, sharedOptions } from "../../test/endpoints/share-tenants.ts";
import { TestTenant } from "../../test/endpoints/test-tenant.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

test("concurrent writes through two gateways lose no update, and one of those with the same If-Match wins", async () => {
  const cluster = await startTestCluster();
  const { agents, options } = sharedOptions();
  const gateways = await Promise.all([cluster.start(options), cluster.start(options)]);
  const urls = gateways.map(({ url }) => url);
  const tenant = new TestTenant(gateways[0], agents, OWNER);
  for (const endpoint of endpointsWith("ifMatch").filter(({ fixture }) => fixture.privateGateway === undefined)) {
    await expectOneWinner(tenant, endpoint, urls);
    if (endpoint.method !== "DELETE") await expectNoLostUpdate(tenant, endpoint, urls);
  }
});
