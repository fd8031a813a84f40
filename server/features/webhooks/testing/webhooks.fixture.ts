import type { Fixture, FixtureTenant } from "../../../test/endpoints/fixture.ts";

async function delivered(tenant: FixtureTenant) {
  const path = { webhookId: (await tenant.call("Webhooks.create")).id };
  return { path: { ...path, deliveryId: (await tenant.call("Webhooks.test", { path })).id } };
}

export default {
  config: { webhookNetworks: ["127.0.0.1"] },
  requests: { "Webhooks.listDeliveries": delivered, "Webhooks.redeliver": delivered },
} satisfies Fixture;
