import { tmpdir } from "node:os";
import { expect, test } from "vitest";
import type { Session } from "../../../generated/gateway/types.ts";
import { useBucketClusters } from "../../cluster/testing/seaweedfs-cluster.ts";
import type { ClusterGateway } from "../../cluster/testing/test-cluster.ts";
import { apiOf } from "../../features/tenants/testing/test-tenants.ts";
import { createRepository, registerRepository, runShell, shellAgents } from "../../test/fixtures/git-repository.ts";
import { hook, SETTINGS } from "./testing/test-trust.ts";

const startCluster = useBucketClusters();

test("programs stay withheld when a session moves to another disk, and return there when they are accepted", async () => {
  const cluster = await startCluster();
  const start = () => cluster.start({ catalogue: shellAgents(), config: { repositoryRoots: [{ tenantId: null, path: tmpdir() }] } });
  const location = await createRepository({ [SETTINGS]: hook("make"), a: "a" });
  const first = await start();
  const { id: repositoryId } = await registerRepository(first, { kind: "folder", location, isTrusted: false });
  const { id } = (await apiOf(first.url, "dev")("POST", "sessions", { agentType: "shell", source: { repositoryId } })).body as Session;
  const show = async (gateway: ClusterGateway) => {
    const client = await gateway.connect();
    await client.join(id);
    return runShell(client, id, `cat a ${SETTINGS} 2>/dev/null; git status -s`);
  };
  expect(await show(first)).toBe("a");
  await first.close();

  const [second, third] = [await start(), await start()];
  expect(await show(second)).toBe("a");
  expect((await apiOf(third.url, "dev")("PATCH", `repositories/${repositoryId}`, { isTrusted: true })).status).toBe(200);
  expect(await show(second)).toBe(`a${hook("make")}`);
});
