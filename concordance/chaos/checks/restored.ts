import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Change } from "../../../generated/concordance/types.ts";
import { freePort } from "../../../scripts/test/free-port.ts";
import { runCommand } from "../../testing/command.ts";
import { NodeProcess } from "../../testing/node-process.ts";
import { rest } from "../../testing/rest.ts";
import { compareEntries, download } from "./end-state.ts";

/**
 * Restores a backup, and checks that the new store has the same entries and accepts no revision of the former one.
 *
 * @param folder where the files are created
 * @returns the problems
 */
export async function checkRestored(address: string, folder: string, log: readonly Change[]): Promise<string[]> {
  const file = join(folder, "backup.db");
  const dataDir = join(folder, "restored");
  await writeFile(file, await download(address, "/api/v1/snapshot"));
  const listen = `127.0.0.1:${await freePort()}`;
  const { code, stderr } = await runCommand(["restore", file, "--data-dir", dataDir, "--node-id", "restored", "--listen", listen]);
  if (code !== 0) return [`The backup could not be restored: ${stderr}`];
  const node = await NodeProcess.start({ dataDir, args: ["--listen", listen, "--log-level", "warn"] });
  try {
    const problems = await compareEntries({ nodes: [{ name: "The restored node", address: node.address }] }, log);
    const revision = log.at(-1)?.revision ?? 0;
    const { status } = await rest(node.address, "GET", `/api/v1/changes?namespace=chaos&since=${revision}`);
    return status === 410 ? problems : [...problems, `The restored node accepts revision ${revision} of the former store.`];
  } finally {
    await node.kill();
  }
}
