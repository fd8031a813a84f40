import { expect, test } from "vitest";
import { useBucketClusters } from "../../cluster/testing/seaweedfs-cluster.ts";
import { registerRepository, runShell, shellAgents } from "../../test/fixtures/git-repository.ts";
import { startGithub } from "../hosts/github/testing/mock-github-host.ts";

const startCluster = useBucketClusters();
const [ADA, BOB, EVE] = ["acme~ada", "acme~bob", "other~eve"];

test("a front finishes a pull request after its worker has left, once in a burst, and only for members", async () => {
  const [cluster, { repository, token: value, location }] = await Promise.all([startCluster(), startGithub()]);
  const options = { withTokens: true, catalogue: shellAgents(), config: { integrationNetworks: ["127.0.0.1"] } };
  const worker = await cluster.start(options);
  const front = await cluster.start({ ...options, env: { GATEWAY_ROLE: "front" } });
  const call = async (method: string, path: string, body?: object, token = ADA) =>
    JSON.parse((await (await front.request(method, `/api/v1${path}`, { token, ...(body && { body }) })).text()) || "null");
  await call("PUT", "/credentials/host", { value });
  const { id: repositoryId } = await registerRepository(front, { kind: "github", location, credential: "host" }, ADA);
  const { id } = await call("POST", "/sessions", { agentType: "shell", source: { repositoryId } });
  const client = await worker.connect(ADA);
  await client.join(id);
  await runShell(client, id, "echo login > login.js && git add . && git commit -qm Login");
  const [path, { head: commit }] = [`/sessions/${id}/pull-request`, await call("GET", `/sessions/${id}/changes`)];
  await call("PUT", path, { commit, title: "Log in" });
  await worker.close();

  const pull = repository.pull(1);
  const thread = pull.startThread("login.js", "Why?");
  const { threads } = await call("GET", `${path}/feedback`, undefined, BOB);
  const reply = { threadId: threads[0].id, body: "Done.", resolve: true };
  await call("DELETE", "/members/bob");
  expect(await call("POST", `${path}/replies`, reply, BOB)).toMatchObject({ status: 403 });
  expect(await call("POST", `${path}/replies`, reply, EVE)).toMatchObject({ code: "SESSION_NOT_FOUND" });
  expect(thread).toMatchObject({ isResolved: false, comments: { length: 1 } });

  const burst = (action: string, body: object) => Promise.all([1, 2, 3].map(() => call("POST", `${path}/${action}`, body)));
  await burst("replies", reply);
  expect(thread).toMatchObject({ isResolved: true, comments: { length: 2 } });
  repository.checks.pass(commit);
  pull.review("APPROVED");
  expect((await burst("merge", { commit })).map(({ state }) => state)).toEqual(["merged", "merged", "merged"]);
  expect(repository.git("show", "main:login.js")).toBe("login");
  await call("DELETE", `${path}/branch`);
  expect([...repository.branches().keys()]).toEqual(["main"]);
});
