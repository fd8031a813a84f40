import { randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import { RestClient } from "../../../clients/typescript/src/index.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { startGateway } from "../gateway-process.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, report } from "../result.ts";

const SIZE = LIMITS.uploadBytes;
const BLOCK = randomBytes(16 * 1024 * 1024);

/** Runs a transfer of the whole file, and returns its speed. */
async function speedOf(name: string, transfer: () => Promise<void>): Promise<Figure> {
  const began = performance.now();
  await transfer();
  return { name, value: SIZE / 1000 / (performance.now() - began), unit: "MB/s" };
}

await inTemporaryFolder(async (folder) => {
  const gateway = await startGateway(folder);
  const rest = new RestClient({ url: `http://127.0.0.1:${gateway.port}` });
  const slice = (start: number, end: number) => new Blob([BLOCK.subarray(0, end - start)]);
  let fileId = "";
  const upload = await speedOf("resumable upload of 1 GiB by the SDK", async () => {
    fileId = (await rest.uploadFile({ size: SIZE, slice })).id;
  });
  const download = await speedOf("its download", async () => {
    let received = 0;
    for await (const { length } of (await rest.files.content({ fileId })).body.body ?? []) received += length;
    if (received !== SIZE) throw new Error(`The download has ${received} bytes.`);
  });
  const peak = /VmHWM:\s*(\d+)/.exec(await readFile(`/proc/${gateway.child.pid}/status`, "utf8").catch(() => ""))?.[1];
  await gateway.end();
  const memory = { name: "peak memory of the gateway", value: peak === undefined ? null : Number(peak) / 1024, unit: "MiB" };
  report({ row: "files", figures: [upload, download, memory] });
});
process.exit(0);
