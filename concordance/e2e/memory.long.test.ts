import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { LIMITS } from "../../generated/concordance/limits.ts";
import { NodeProcess } from "../testing/node-process.ts";
import { kv, rest } from "../testing/rest.ts";
import { Stream } from "../testing/stream.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";

const MIB = 1024 * 1024;
const CHANGES_MIB = LIMITS.changeLogValueBytes / MIB;
/** Enough for the changes that are kept for subscribers, the log between two snapshots, and the code. */
const HEAP_MIB = CHANGES_MIB + (2 * LIMITS.snapshotBytes) / MIB + 48;
/** In a log that is not truncated by size, these would not fit into the heap besides the changes. */
const WRITES = HEAP_MIB - CHANGES_MIB + 48;

test("a node with a small heap stores more large values than fit into its log, and starts again", async () => {
  const node = await NodeProcess.start({
    dataDir: join(await temporaryFolder(), "n1"),
    args: ["--bootstrap", "--log-level", "warn"],
    env: { NODE_OPTIONS: `--max-old-space-size=${HEAP_MIB}` },
  });
  onTestFinished(() => node.kill());
  const stream = await Stream.open(node.address);
  const value = "v".repeat(LIMITS.valueBytes - 2);
  const write = async (first: number) => {
    for (let at = first; at < WRITES; at += 4)
      expect((await stream.call("kv/set", { namespace: "t", key: "k", value })).error).toBeUndefined();
  };
  await Promise.all([0, 1, 2, 3].map(write));
  stream.end();
  await node.kill();
  await node.start();
  const { body } = await rest(node.address, "GET", kv("t", "k"));
  expect(body).toMatchObject({ version: WRITES });
});
