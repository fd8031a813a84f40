import { appendFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { NewLanding } from "../../../../generated/gateway/types.ts";
import { ScriptedAgents } from "../../../agents/testing/scripted-agents.ts";
import { createRepository } from "../../../test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { createGates } from "./gates.ts";
import { landingClient, SHOP, TEST_COMMAND } from "./test-landings.ts";

/** Starts a gateway whose tasks the test does itself. Its folder has the gate `test`, and only the agent `scripted` has a price. */
export async function startScriptedTasks() {
  const [agents, gates, folder] = [new ScriptedAgents(), await createGates(), await createRepository(SHOP)];
  agents.catalogue.pricing = (agentType) => (agentType === "scripted" ? { reserve: "1" } : undefined);
  const options = { catalogue: agents.catalogue, config: { repositoryRoots: [{ tenantId: null, path: tmpdir() }] } };
  const gateway = await startTestGateway(options);
  const api = landingClient(gateway);
  const repository = await api.post("/repositories", {
    kind: "folder",
    location: folder,
    testCommand: `${gates.at("test")}; ${TEST_COMMAND}`,
  });
  const session = async (): Promise<string> =>
    (await api.post("/sessions", { agentType: "scripted", source: { repositoryId: repository.id } })).id;
  return {
    ...{ agents, gates, folder, options, gateway, api, session },
    async task(task: string, body: NewLanding = {}): Promise<string> {
      const id = await session();
      await api.land(id, { task, commitMessage: task, skipReview: true, ...body });
      return id;
    },
    /** Adds a line to a file of a session. */
    edit: (sessionId: string, at = gateway) => appendFileSync(join(at.workspaceOf(sessionId), `${sessionId}.txt`), "Line\n"),
  };
}
