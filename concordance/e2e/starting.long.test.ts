import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { OptionsError, readOptions } from "../config/options.ts";
import { NodeProcess } from "../testing/node-process.ts";
import { kv, rest } from "../testing/rest.ts";
import { temporaryFolder } from "../testing/temporary-folder.ts";

const SILENT = ["--log-level", "silent"];

async function folder(): Promise<string> {
  return join(await temporaryFolder(), "data");
}

async function failure(dataDir: string, args: readonly string[], env: Record<string, string> = {}): Promise<string> {
  const node = new NodeProcess({ dataDir, args: [...SILENT, ...args], env });
  onTestFinished(() => node.kill());
  return await node.start().then(
    () => "it started",
    ({ message }: Error) => message,
  );
}

test("an empty folder requires --bootstrap or --join", async () => {
  expect(await failure(await folder(), [])).toMatch(
    /exited with 1:\nThe data folder is empty\. Create a cluster with --bootstrap, or join one/,
  );
});

test("a folder belongs to one node permanently and to one process at a time", async () => {
  const dataDir = await folder();
  const node = await NodeProcess.start({ dataDir, args: [...SILENT, "--bootstrap", "--node-id", "a"] });
  onTestFinished(() => node.kill());
  expect(await failure(dataDir, ["--bootstrap"])).toMatch(/exited with 1:\n.*(another|other) process/i);
  await node.kill();
  expect(await failure(dataDir, ["--node-id", "b"])).toMatch(/The data folder belongs to the node a\./);
  await node.start();
  expect((await rest(node.address, "GET", "/api/v1/ready")).status).toBe(200);
});

test("--bootstrap on an existing folder keeps the cluster", async () => {
  const node = await NodeProcess.start({ dataDir: await folder(), args: [...SILENT, "--bootstrap"] });
  onTestFinished(() => node.kill());
  await rest(node.address, "PUT", kv("t", "k"), { body: { value: "kept" } });
  await node.kill();
  await node.start();
  expect((await rest(node.address, "GET", `${kv("t", "k")}?consistency=linearizable`)).body).toMatchObject({ value: "kept", version: 1 });
});

test("a node with a new port announces its address to the cluster", async () => {
  const dataDir = await folder();
  const before = await NodeProcess.start({ dataDir, args: [...SILENT, "--bootstrap", "--node-id", "a"] });
  onTestFinished(() => before.kill());
  await before.end("SIGTERM");
  const after = await NodeProcess.start({ dataDir, args: SILENT });
  onTestFinished(() => after.kill());
  expect(after.address).not.toBe(before.address);
  const status = async () => (await rest(after.address, "GET", "/api/v1/cluster/status")).body;
  await expect.poll(status).toMatchObject({ members: [{ address: after.address }] });
});

test("joining requires an unused node ID, and a signal ends the wait for the cluster", async () => {
  const first = await NodeProcess.start({ dataDir: await folder(), args: [...SILENT, "--bootstrap", "--node-id", "a"] });
  onTestFinished(() => first.kill());
  expect(await failure(await folder(), ["--join", first.address, "--node-id", "a"])).toMatch(/The cluster already has a member a/);
  await first.kill();
  const waiting = new NodeProcess({ dataDir: await folder(), args: ["--join", first.address] });
  onTestFinished(() => waiting.kill());
  waiting.start().catch(() => undefined);
  await expect.poll(() => waiting.errors).toContain("waiting for the node of --join");
  expect(await waiting.end("SIGTERM")).toBe(0);
  expect(waiting.errors).not.toContain("timed out");
});

test.each([
  [["--listen", "nowhere"], {}, /--listen \(CONCORDANCE_LISTEN\) must be an address/],
  [["--listen", "127.0.0.1:65536"], {}, /--listen/],
  [["--listen", "0.0.0.0:0"], {}, /--api-key \(CONCORDANCE_API_KEY\) is required/],
  [["--bootstrap", "--join", "127.0.0.1:1"], {}, /use only one of them/],
  [["--node-id", "a b"], {}, /--node-id/],
  [["--agent-key", "dev"], {}, /--agent-key .* must differ from the full key/],
  [["--election-ms", "60", "--heartbeat-ms", "50"], {}, /--heartbeat-ms .* at most half/],
  [["--rubbish"], {}, /--rubbish/],
  [["--bootstrap"], { NODE_ENV: "production" }, /--api-key .* is required/],
  [["--bootstrap", "--api-key", "dev"], { NODE_ENV: "production" }, /development key/],
  [[], { CONCORDANCE_BOOTSTRAP: "perhaps" }, /--bootstrap .* must be true or false/],
] as const)("rejects the settings %j %j with the remedy", (args, env, reason) => {
  expect(() => readOptions(args, env)).toThrow(OptionsError);
  expect(() => readOptions(args, env)).toThrow(reason);
});

test("a node with invalid flags or variables prints the remedy and exits with 64", async () => {
  expect(await failure(await folder(), ["--rubbish"])).toMatch(/exited with 64:\n.*--rubbish/);
  expect(await failure(await folder(), [], { CONCORDANCE_BOOTSTRAP: "perhaps" })).toMatch(/exited with 64:\n.*must be true or false/);
});
