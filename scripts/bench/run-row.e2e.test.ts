import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { hasFailed, notMeasured } from "./result.ts";
import { runRow } from "./run-row.ts";

async function rowWith(source: string): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "row-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, "row.cjs"), source);
  return join(folder, "row.cjs");
}

test("the result of a row is its last line, and a row without one fails", async () => {
  const { signal } = new AbortController();
  const reporting = await rowWith(`console.log("warming up"); console.log('{"row":"a","figures":[]}');`);
  expect(await runRow(reporting, signal)).toEqual({ row: "a", figures: [] });
  await expect(runRow(await rowWith("process.exit(1);"), signal)).rejects.toThrow("no result");
  await expect(runRow(await rowWith(`console.log("{}"); throw 1;`), signal)).rejects.toThrow("exited with 1 after its result");
});

test("a value that is not a number fails its row, and a missing program does not", async () => {
  const row = await rowWith(`console.log(JSON.stringify({ row: "a", figures: [{ name: "b", value: 0 / 0, unit: "ms" }] }));`);
  expect(hasFailed(await runRow(row, new AbortController().signal))).toBe(true);
  expect(hasFailed({ row: "a", figures: [{ name: "b", value: 0, unit: "ms" }, notMeasured("c", "no Bun")] })).toBe(false);
});

test("an aborted row leaves no files and no processes, not even one that has outlived its parent", async () => {
  const server = createServer().listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const load = `net.connect(${(server.address() as AddressInfo).port}, "127.0.0.1").write(os.tmpdir())`;
  const gateway = `child_process.spawn(process.execPath, ["-e", '${load}', os.tmpdir() + "/data"], { detached: true, stdio: "ignore" }).unref()`;
  const source = `require("child_process").spawnSync(process.execPath, ["-e", ${JSON.stringify(gateway)}]); setInterval(() => {}, 1000);`;
  const timeLimit = new AbortController();
  const row = runRow(await rowWith(source), timeLimit.signal);
  const [socket] = (await once(server, "connection")) as [Socket];
  const folder = String((await once(socket, "data"))[0]);
  expect(existsSync(folder)).toBe(true);

  const closed = once(socket, "close");
  timeLimit.abort(new Error("time limit"));
  await expect(row).rejects.toThrow("time limit");
  await closed;
  expect(existsSync(folder)).toBe(false);
});
