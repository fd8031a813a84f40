import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { LeaderLink } from "../api/leader-link.ts";
import { openTestLog, persist } from "../log/testing/test-log.ts";
import type { Membership } from "../raft/entry.ts";
import { NodeProcess } from "../testing/node-process.ts";
import { kv, rest } from "../testing/rest.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";

/** Creates a data folder as left by a version that accepted any address. */
async function folderWith(membership: Membership): Promise<string> {
  const folder = join(await temporaryFolder(), "data");
  const { log, persisted } = await openTestLog(folder);
  const entry = { index: 1, term: 1, kind: "membership", payload: membership } as const;
  log.persist(persist(1, { hardState: { term: 1, vote: "n1" }, entries: [entry] }));
  await persisted(1);
  await log.close();
  return folder;
}

test("a node starts with invalid addresses in its log, and their members can be removed", async () => {
  const dataDir = await folderWith([
    { id: "n1", address: "127.0.0.1:4100", role: "voter" },
    { id: "n2", address: "127.0.0.1:99999", role: "learner" },
    { id: "n3", address: "256.0.0.1:4100", role: "joining" },
  ]);
  const node = await NodeProcess.start({ dataDir, args: ["--log-level", "warn"] });
  onTestFinished(() => node.kill());
  expect((await rest(node.address, "PUT", kv("t", "k"), { body: { value: 1 } })).status).toBe(200);
  await expect.poll(() => node.errors).toContain("Invalid URL: ws://127.0.0.1:99999/raft");
  for (const nodeId of ["n2", "n3"]) {
    await expect.poll(async () => (await rest(node.address, "POST", "/api/v1/cluster/remove", { body: { nodeId } })).status).toBe(200);
  }
  const { body } = await rest(node.address, "GET", "/api/v1/cluster/status");
  expect(body).toMatchObject({ members: [{ nodeId: "n1" }] });
});

test("a call to a leader with an invalid address fails with NO_LEADER", async () => {
  const link = new LeaderLink({ nodeId: null, key: "key", oldKey: null, trust: null });
  await expect(link.call("127.0.0.1:99999", "cluster/status", {})).rejects.toMatchObject({ code: "NO_LEADER" });
  link.close();
});
