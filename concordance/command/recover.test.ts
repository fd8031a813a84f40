import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { commands, openTestLog, persist } from "../log/testing/test-log.ts";
import type { Entry } from "../raft/entry.ts";
import { voters } from "../raft/testing/test-cluster.ts";
import { writeMembers } from "../startup/members-file.ts";
import { EncodedCommand } from "../store/command.ts";
import { runCommand } from "../testing/command.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";
import { withSingleNode } from "./stopped-node.ts";

const AT = Date.UTC(2030, 0, 2);

/** Creates the folder of a node that has joined a cluster and has no checkpoint yet. */
async function survivor(entries: readonly Entry[]) {
  const root = await temporaryFolder();
  const [folder, target] = [join(root, "n1"), join(root, "r1")];
  const { log } = await openTestLog(folder);
  log.persist(persist(1, { hardState: { term: 2, vote: null }, entries }));
  await log.close();
  const recover = () => runCommand(["recover", folder, "--data-dir", target, "--node-id", "r1", "--listen", "127.0.0.1:4111"]);
  return { folder, target, recover };
}

test("recover creates another cluster with the whole log of a survivor, and reports what is missing", async () => {
  const writes = ["a", "b"].map(
    (key) => EncodedCommand.of({ at: AT, actor: "ada", operations: [{ op: "set", namespace: "t", key, value: "1" }] }).text,
  );
  const { folder, target, recover } = await survivor([
    { index: 1, term: 2, kind: "membership", payload: voters("n1", "n2", "n3") },
    ...commands(2, 2, writes),
  ]);
  await writeMembers(folder, { cluster: "c1", node: "n1" }, { acknowledgements: [{ id: "n2", term: 2, index: 7 }], dataLoss: null });
  const { code, stdout } = await recover();
  expect(code).toBe(0);
  expect(stdout).toContain("up to term 2, entry 3: revision 2, last write: 2030-01-02T00:00:00.000Z.\nLater writes may be missing");
  expect(stdout).toContain("at least up to entry 7.\nThe folders of these nodes may have more: n2, n3.\n");
  await withSingleNode(target, "dump", async ({ stored, machine }) => {
    expect(stored.contents.identity.cluster).not.toBe("c1");
    expect([...machine.records()].map(({ key }) => key)).toEqual(["a", "b"]);
    expect(machine.compactedTo).toBeGreaterThan(2);
  });
});

test("recover creates nothing from a node that has received no data", async () => {
  const { target, recover } = await survivor([]);
  expect(await recover()).toMatchObject({ code: 1, stderr: expect.stringContaining("has no data of its cluster") });
  expect(existsSync(target)).toBe(false);
});
