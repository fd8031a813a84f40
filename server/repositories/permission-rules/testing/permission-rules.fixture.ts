import { startTurn } from "../../../sessions/testing/sessions.fixture.ts";
import { type Fixture, type FixtureTenant, uniqueName } from "../../../test/endpoints/fixture.ts";
import { askToRun } from "./requests.ts";

/** A rule, which only an answer creates. */
async function allowed(tenant: FixtureTenant) {
  const source = { repositoryId: (await tenant.call("Repositories.create")).id };
  const { client, sessionId, turn, end } = await startTurn(tenant, { source });
  const answered = turn.output.requestPermission(askToRun(uniqueName(), "Always allow"));
  const { requestId } = await client.next("permission_requested");
  await tenant.call("Sessions.answer", { path: { sessionId }, body: { requestId, optionId: "always" } });
  await answered;
  await end();
  // Without values, preparing the list would add an item with this fixture.
  return { path: { ruleId: (await tenant.call("PermissionRules.list", {})).items[0].id } };
}

export default { requests: { "PermissionRules.delete": allowed } } satisfies Fixture;
