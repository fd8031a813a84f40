import { expect, test } from "vitest";
import type { Automation, Project } from "../../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../../agents/catalogue.ts";
import { startEndpoint } from "../../../agents/model/testing/start-endpoint.ts";
import { git } from "../../../test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { PATIENT, withGithub } from "./testing/posting-gateway.ts";

const PUSH =
  "git -c user.name=Agent -c user.email=agent@example.com commit -q --allow-empty -m Fix && git push -q origin HEAD:refs/heads/fix";

test.each([
  ["a prompt", { prompt: "Go" }],
  ["a step", { steps: [{ type: "agent", name: "work", prompt: "Go" }] }],
])("what the agent of %s has pushed starts no run when it comes back, but the work of people does", async (_, work) => {
  const model = await startEndpoint("openai", ({ body }) =>
    body.messages.at(-1).role === "tool" || body.tools === undefined
      ? { steps: [{ text: "Pushed." }] }
      : { steps: [{ call: "push", name: "run_command", input: JSON.stringify({ command: PUSH }) }] },
  );
  const catalogue = new AgentCatalogue({ assistant: { runtime: "ensemble", api: "openai", url: model.url, model: "m", default: true } });
  const { github, api, runsOf } = await withGithub(await startTestGateway({ catalogue, config: { integrationNetworks: ["127.0.0.1"] } }));
  await github.addRepository("acme", "website");
  const project = await api<Project>("POST", "/projects", { name: "Website", repository: { owner: "acme", name: "website" } });
  const terms = { policy: { permissions: "allow", git: "write" }, triggers: [{ type: "webhook", scheme: "none" }] };
  const { id, webhookUrl = "" } = await api<Automation>("POST", "/automations", { name: "Fix", projectId: project.id, ...work, ...terms });
  await api("POST", `/automations/${id}/run`);
  await expect.poll(() => runsOf(id), PATIENT).toMatchObject([{ status: "succeeded" }]);
  const after = (await git(github.pathOf("acme", "website"), "rev-parse", "fix")).trim();

  // A request that would start a run is rejected during a pause.
  await api("POST", `/automations/${id}/pause`);
  const send = async (body: object) => (await fetch(webhookUrl, { method: "POST", body: JSON.stringify(body) })).status;
  const check = { head_sha: after, head_branch: "fix" };
  const echoes = [
    { ref: "refs/heads/fix", after },
    { ref: "fix", ref_type: "branch" },
    { action: "synchronize", after, pull_request: { head: { ref: "fix" } } },
    { action: "completed", workflow_run: check },
  ];
  expect(await Promise.all(echoes.map(send))).toEqual([200, 200, 200, 200]);
  const people = [
    { ref: "refs/heads/main", after },
    { ref: "refs/heads/fix", before: after, after: "a".repeat(40) },
    { ref: "fix", ref_type: "tag" },
    { action: "rerequested", check_suite: check },
  ];
  expect(await Promise.all(people.map(send))).toEqual([409, 409, 409, 409]);
});
