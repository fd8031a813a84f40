import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Project } from "../../../generated/gateway/types.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { withGithub } from "../../features/automations/posts/testing/posting-gateway.ts";
import { startTestCluster } from "../testing/test-cluster.ts";
import { ADA, PATIENT } from "./testing/two-gateways.ts";

const config = { integrationNetworks: ["127.0.0.1"] };

test("another gateway finds the comment of one that has left without its response, and opens a pull request", async () => {
  const agents = new ScriptedAgents();
  const cluster = await startTestCluster();
  const options = { withTokens: true, config, catalogue: agents.catalogue };
  const first = await cluster.start(options);
  const gateway = { url: first.url };
  const { github, threads, api, automate, outcome } = await withGithub(gateway, ADA);
  const id = await automate({ post: "comment" }, { agentType: "echo" });
  const answered = Promise.withResolvers<null>();
  threads.faults.push((accept) => accept() && answered.promise);
  await threads.openIssue(7);
  const comments = () => threads.threads.get(7)?.comments;
  await expect.poll(comments, PATIENT).toHaveLength(1);
  gateway.url = (await cluster.start(options)).url;
  const leaving = first.close();
  answered.resolve(null);
  await leaving;
  const run = await outcome(id, { status: "posted" });
  expect(comments()).toMatchObject([{ html_url: run.github?.url }]);

  await cluster.start(options);
  const { pulls } = await github.addRepository("acme", "website", undefined, { isRenamed: false });
  const project = await api<Project>("POST", "/projects", { name: "Website", repository: { owner: "acme", name: "website" } });
  const proposing = await automate({ post: "pullRequest" }, { agentType: "scripted", projectId: project.id });
  await threads.openIssue(8);
  const turn = await agents.next();
  await writeFile(join(agents.context?.workspace ?? "", "greeting"), "Hello\n");
  turn.complete();
  await outcome(proposing, { status: "posted" });
  expect(pulls).toMatchObject([{ title: "Triage" }]);
});
