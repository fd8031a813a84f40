import { rmSync } from "node:fs";
import { text } from "node:stream/consumers";
import { type ProcessRow, processTable, readProc, withDescendants } from "../../../server/agents/process/process-table.ts";
import { killFound, signalProcesses } from "../../../server/agents/process/stray-processes.ts";

/*
 * Kills the processes of a row and removes its folder when standard input closes, which it also does if the benchmark is killed.
 * Arguments: ID of the row's process, which leads a session; its folder.
 */

const [row = "", folder = ""] = process.argv.slice(2);

await text(process.stdin);
await killFound(findProcesses, signalProcesses, "SIGKILL");
rmSync(folder, { recursive: true, force: true, maxRetries: 5 });

async function findProcesses(): Promise<number[]> {
  const table = await processTable();
  const found = withDescendants(table, [Number(row), ...table.filter(isDetachedInFolder).map(({ id }) => id)]);
  return table.filter(({ id, state }) => found.has(id) && state !== "Z").map(({ id }) => id);
}

/** Whether a process leads a session and has an argument below the folder, as an agent host does, which outlives its gateway. */
function isDetachedInFolder({ id, session }: ProcessRow): boolean {
  return id === session && readProc(`${id}/cmdline`).includes(`\0${folder}/`);
}
