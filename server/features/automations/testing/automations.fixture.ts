import { expect } from "vitest";
import type { Fixture } from "../../../test/endpoints/fixture.ts";
import type { TestTenant } from "../../../test/endpoints/test-tenant.ts";

/** A run that waits for an approval. */
async function waiting(tenant: TestTenant) {
  const steps = [{ type: "approval", name: "decide", question: "Continue?" }];
  const { id: automationId } = await tenant.call("Automations.create", { body: { steps } });
  const path = { automationId, runId: (await tenant.call("Automations.run", { path: { automationId } })).id, step: "decide" };
  await expect.poll(() => tenant.call("AutomationRuns.read", { path })).toMatchObject({ status: "waiting" });
  return { path };
}

export default {
  requests: {
    "Automations.create": () => ({ body: { agentType: "echo", prompt: "Review", triggers: [{ type: "webhook", scheme: "none" }] } }),
    "Automations.runs": waiting,
    AutomationRuns: waiting,
    AutomationRunSteps: waiting,
  },
} satisfies Fixture;
