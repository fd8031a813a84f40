import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { onPath } from "../../test/find-programs.ts";
import { type RestStore, requestOf } from "./rest-requests.ts";

export interface RestLoadOptions {
  readonly store: RestStore;
  /** Host and port. */
  readonly address: string;
  readonly connections: number;
  /** For the file with the requests. */
  readonly folder: string;
}

/** Number of different keys, so that the store neither grows nor has a hot key. */
const KEYS = 6400;
const SCRIPT = fileURLToPath(new URL("../programs/requests.lua", import.meta.url));

/**
 * Sends requests over persistent connections, each as soon as the last one was answered. By `wrk`, because a client in JavaScript would take
 * much of the CPU time that the stores need.
 *
 * @returns requests per second
 * @throws Error if a request fails, or `wrk` is not installed
 */
export async function restLoad(options: RestLoadOptions, operation: "put" | "get", seconds: number): Promise<number> {
  const { store, address, connections, folder } = options;
  const wrk = onPath("wrk");
  if (wrk === null) throw new Error("This row needs wrk on the PATH.");
  const file = join(folder, `${store}-${operation}`);
  await writeFile(file, Array.from({ length: KEYS }, (_, key) => requestOf(store, operation, address, String(key))).join("\0"));
  const load = ["-t", "1", "-c", String(connections), "-d", `${seconds}s`];
  const { stdout } = await promisify(execFile)(wrk, [...load, "-s", SCRIPT, `http://${address}`, "--", file]);
  const perSecond = Number(/^Requests\/sec: *([\d.]+)/m.exec(stdout)?.[1]);
  if (!(perSecond > 0) || /Non-2xx|Socket errors/.test(stdout)) throw new Error(`Requests to ${store} failed:\n${stdout}`);
  return perSecond;
}
