import { expect, test } from "vitest";
import { checkUnused } from "../../core/modules/dependents.ts";
import { memberWithout, stub } from "../../core/request/testing/access-checks.ts";
import { AUTOMATIONS, AutomatedGateway } from "./testing/automated-gateway.ts";
import { AgentTurns } from "./turns/agent-turns.ts";

test("a project in use is not deleted, and the error names what uses it", async () => {
  const acme = await AutomatedGateway.start();
  const { body: project } = await acme.call<{ id: string }>("POST", "/api/v1/projects", { name: "Shop" });
  const path = `/api/v1/projects/${project.id}`;
  const { id } = await acme.create({ projectId: project.id });
  const message = 'The project is used by the automation "Review". Change or delete that first.';
  expect(await acme.call("DELETE", path)).toMatchObject({ status: 409, body: { code: "CONFLICT", detail: message } });
  await acme.call("PATCH", `${AUTOMATIONS}/${id}`, { projectId: null });
  expect((await acme.call("DELETE", path)).status).toBe(204);
});

test("a dependent that the caller may not read is only counted", async () => {
  const modules = [{ name: "", dependents: async () => [{ kind: "automation", name: "Secret", needs: { project: ["p"] } } as const] }];
  await expect(checkUnused(modules, memberWithout("automation:read"), "project", "p")).rejects.toThrow("used by 1 other resource.");
});

test("a run whose project is missing does not use the default agent", async () => {
  const turns = new AgentTurns(
    stub({ owners: { serve: () => undefined }, gateways: { subscribe: () => undefined }, hasProject: async () => false }),
  );
  const opened = turns.open(stub({ owner: memberWithout(), sessionId: null, newSession: { projectId: "p" } }));
  await expect(opened).rejects.toThrow("The project of the automation does not exist.");
});
