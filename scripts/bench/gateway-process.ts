import { type ChildProcess, spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { ALLOCATOR, HEAP_FLAGS } from "../../server/core/config/memory.ts";
import { endProcess, killAfterFailure } from "./processes.ts";

/** Root of this repository. */
export const CHECKOUT = fileURLToPath(new URL("../../", import.meta.url));

/** A gateway process, started as users do. */
export interface GatewayProcess {
  child: ChildProcess;
  port: number;
  /** Ends the process, by default with `SIGKILL`. */
  end(signal?: NodeJS.Signals): Promise<void>;
}

/** Starts a gateway and waits until it is ready. @param port 0 for any free port @param environment further variables */
export async function startGateway(
  dataDir: string,
  port = 0,
  environment: Record<string, string> = {},
  checkout = CHECKOUT,
): Promise<GatewayProcess> {
  const child = spawn(process.execPath, [...HEAP_FLAGS, join(checkout, "server/serve.js")], {
    env: { ...ALLOCATOR, PATH: process.env["PATH"], PORT: String(port), DATA_DIR: dataDir, LOG_LEVEL: "error", ...environment },
    stdio: ["ignore", "pipe", "inherit"],
  });
  killAfterFailure(child);
  let line = "";
  for await (line of createInterface({ input: child.stdout })) {
    const address = /listens on (http:\/\/\S+)/.exec(line)?.[1];
    if (address !== undefined) return { child, port: Number(new URL(address).port), end: (signal) => endProcess(child, signal) };
  }
  throw new Error(`The gateway exited before it was ready. ${line}`);
}
