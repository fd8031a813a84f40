import type { Fixture, FixtureTenant } from "../../../test/endpoints/fixture.ts";
import { storeJob } from "../../../test/fixtures/stored-job.ts";

async function waiting(tenant: FixtureTenant) {
  // The first request creates the registry.
  await tenant.call("Me.read");
  return { path: { jobId: storeJob(tenant.gateway.dataDir, tenant.id) } };
}

async function cancelled(tenant: FixtureTenant) {
  const values = await waiting(tenant);
  await tenant.call("Jobs.cancel", values);
  return values;
}

export default { requests: { Jobs: waiting, "Jobs.retry": cancelled } } satisfies Fixture;
