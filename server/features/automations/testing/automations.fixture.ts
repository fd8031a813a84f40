import { expect } from "vitest";
import { exampleObject } from "../../../../spec/test/example-files.ts";
import type { Fixture, FixtureTenant } from "../../../test/endpoints/fixture.ts";

const EXAMPLE_TRIGGERS = exampleObject("TriggerPreview", "valid-full")["triggers"] as { type: string }[];

/** A run that waits for an approval. */
async function waiting(tenant: FixtureTenant) {
  const steps = [{ type: "approval", name: "decide", question: "Continue?" }];
  const { id: automationId } = await tenant.call("Automations.create", { body: { steps } });
  const path = { automationId, runId: (await tenant.call("Automations.run", { path: { automationId } })).id, step: "decide" };
  await expect.poll(() => tenant.call("AutomationRuns.read", { path })).toMatchObject({ status: "waiting" });
  return { path };
}

export default {
  requests: {
    "Automations.resume": async (tenant) => {
      const path = { automationId: (await tenant.call("Automations.create")).id };
      await tenant.call("Automations.pause", { path });
      return { path };
    },
    "Automations.create": () => ({ body: { agentType: "echo", prompt: "Review", triggers: [{ type: "webhook", scheme: "none" }] } }),
    // A webhook has no planned times, so its fields have no effect on a preview.
    "Automations.preview": () => ({ body: { triggers: EXAMPLE_TRIGGERS.filter(({ type }) => type !== "webhook") } }),
    "Automations.runs": waiting,
    AutomationRuns: waiting,
    "AutomationRuns.retry": async (tenant) => {
      const { path } = await waiting(tenant);
      await tenant.call("AutomationRuns.cancel", { path });
      return { path };
    },
    AutomationRunSteps: waiting,
  },
} satisfies Fixture;
