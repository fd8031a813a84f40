import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { AgentCatalogue } from "../../../agents/catalogue.ts";
import type { useBucketClusters } from "../../../cluster/testing/seaweedfs-cluster.ts";
import { GitServer } from "../../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { PATIENT } from "../../comparisons/testing/test-comparisons.ts";
import { createGates, writeHooks } from "./gates.ts";
import { answer } from "./reviewed-landings.ts";
import { landingAgents, landingClient, SHOP, TEST_COMMAND } from "./test-landings.ts";

/** Starts a front and a worker, with a repository at a git server. It has the gates `test`, `review` and `push`. */
export async function startClusteredLanding(startCluster: ReturnType<typeof useBucketClusters>) {
  const [cluster, server, folder, gates] = await Promise.all([startCluster(), GitServer.start(), temporaryFolder(), createGates()]);
  const [location, remote] = [
    await server.add("shop", { ...SHOP, "review.sh": `${gates.at("review")}; ${answer()}` }),
    server.pathOf("shop"),
  ];
  writeHooks(remote, { "post-receive": gates.at("push") });
  const [agents, AGENTS_FILE] = [landingAgents({ outlivesGateway: false }), join(await temporaryFolder(), "agents.json")];
  await writeFile(AGENTS_FILE, JSON.stringify(agents));
  const env = { INTEGRATION_NETWORKS: "127.0.0.1", HOST: "127.0.0.1", SANDBOX: "off" };
  const front = await cluster.start({ withTokens: true, catalogue: new AgentCatalogue(agents), env: { ...env, GATEWAY_ROLE: "front" } });
  // Workers verify no tokens, so any URL serves as their issuer.
  const ofWorker = {
    ...env,
    GATEWAY_ROLE: "worker",
    DEV_MODE: "false",
    AUTH_URL: server.url,
    AUTH_AUDIENCE: "*",
    AGENTS_FILE,
    DRAIN_TIME: "1000",
  };
  let worker = await cluster.spawn(ofWorker);
  const api = landingClient(front, "acme~ada");
  const repository = await api.post("/repositories", { kind: "git", location, testCommand: `${gates.at("test")}; ${TEST_COMMAND}` });
  await expect.poll(() => api.call("GET", `/repositories/${repository.id}`), PATIENT).toMatchObject({ state: "ready" });
  /** Ends the present worker, so that a new one takes its sessions over. */
  async function replaceWorker(signal: "SIGTERM" | "SIGKILL"): Promise<void> {
    const next = await cluster.spawn(ofWorker);
    await worker.end(signal);
    await cluster.declareGone(worker);
    // Sessions wait for the disk of a lost worker for 30 seconds.
    await cluster.query("UPDATE gateways SET last_beat_at = now() - interval '1 minute' WHERE gone");
    worker = next;
  }
  return { cluster, folder, gates, location, remote, ofWorker, replaceWorker, api, repository };
}
