import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { useBucketClusters } from "../../cluster/testing/seaweedfs-cluster.ts";
import { GitServer } from "../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { PATIENT } from "../comparisons/testing/test-comparisons.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { createGates, entriesOf, writeHooks } from "./testing/gates.ts";
import { ADD_CALLER, landingAgents, landingClient, RENAME, SHOP, TEST_COMMAND, USE_NEW_NAME } from "./testing/test-landings.ts";

const startCluster = useBucketClusters();

/** Starts a front and a worker, with a repository at a git server. */
async function start() {
  const [cluster, server, folder, gates] = await Promise.all([startCluster(), GitServer.start(), temporaryFolder(), createGates()]);
  const [location, remote] = [await server.add("shop", SHOP), server.pathOf("shop")];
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
  const worker = await cluster.spawn(ofWorker);
  const api = landingClient(front, "acme~ada");
  const repository = await api.post("/repositories", { kind: "git", location, testCommand: `${gates.at("test")}; ${TEST_COMMAND}` });
  await expect.poll(() => api.call("GET", `/repositories/${repository.id}`), PATIENT).toMatchObject({ state: "ready" });
  return { cluster, folder, gates, location, remote, ofWorker, worker, api, repository };
}

test.each(["SIGTERM", "SIGKILL"] as const)("a landing moves to a new worker after %s in its test, repair and push", async (signal) => {
  const { cluster, folder, gates, location, remote, ofWorker, api, repository, ...first } = await start();
  let { worker } = first;
  const repair = `${gates.at("repair")}; ${USE_NEW_NAME}; sed -i '/^[<=>]/d' notes.txt`;
  const id = await api.work(repository.id, `${ADD_CALLER}; echo Two >> notes.txt`, repair);
  await sh(folder, `git clone -q ${location} .; ${RENAME}; echo One >> notes.txt; git commit -qam Rename; git push -q`);

  const points = ["repair", "test", "push"];
  for (const point of points) gates.close(point);
  await api.land(id);
  for (const point of points) {
    await gates.reached(point, () => api.latest(id));
    const next = await cluster.spawn(ofWorker);
    await worker.end(signal);
    await cluster.declareGone(worker);
    // Sessions wait for the disk of a lost worker for 30 seconds.
    await cluster.query("UPDATE gateways SET last_beat_at = now() - interval '1 minute' WHERE gone");
    worker = next;
  }
  expect(await api.until(id)).toMatchObject({ state: "landed", repairs: 1, commit: await sh(remote, "git rev-parse main") });
  expect(await entriesOf(remote)).toEqual(["Rename", "Work"]);
  expect(await sh(folder, `git pull -q; ${TEST_COMMAND}; cat notes.txt`)).toBe("Notes\nTwo\nOne");
  await expect.poll(() => api.call("GET", `/sessions/${id}`), PATIENT).toMatchObject({ archived: true, landing: { state: "landed" } });
});

test("landings on different workers share a run", async () => {
  const { cluster, gates, remote, ofWorker, api, repository } = await start();
  const ids = [await api.work(repository.id, "touch a"), await api.work(repository.id, "touch b")];
  await cluster.spawn(ofWorker);
  for (const name of "cde") ids.push(await api.work(repository.id, `touch ${name}`));
  gates.close("test");
  for (const [index, id] of ids.entries()) {
    await api.land(id, { commitMessage: "abcde".charAt(index) });
    await gates.reached("test");
  }
  gates.open("test");
  for (const id of ids.slice(1)) expect(JSON.stringify((await api.until(id)).steps)).toContain("for 4 landings together");
  expect(await entriesOf(remote)).toEqual([..."abcde"]);
});
