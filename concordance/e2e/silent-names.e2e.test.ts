import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { NodeProcess } from "../testing/node-process.ts";
import { kv, rest } from "../testing/rest.ts";
import { silentNames } from "../testing/silent-names.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";

/** More than there are threads for lookups and the log. */
const MEMBERS = 6;

test("writes do not wait for a name server that does not respond", async () => {
  const folder = await temporaryFolder();
  const args = ["--bootstrap", "--log-level", "error"];
  const node = await NodeProcess.start({ dataDir: join(folder, "n1"), args, env: silentNames(join(folder, "pipe")) });
  onTestFinished(() => node.kill());
  for (let at = 2; at < 2 + MEMBERS; at += 1) {
    const body = { nodeId: `n${at}`, address: `n${at}.test:4100`, learner: true };
    expect(await rest(node.address, "POST", "/api/v1/cluster/join", { body })).toMatchObject({ status: 200 });
  }
  // A lookup never ends, so a write that waited for one would fail.
  for (let value = 0; value < 10; value += 1) {
    expect(await rest(node.address, "PUT", kv("t", "k"), { body: { value } })).toMatchObject({ status: 200 });
  }
});
