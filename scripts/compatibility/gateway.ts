import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";

/** Folder of this version. */
export const CHECKOUT = fileURLToPath(new URL("../..", import.meta.url));

const LISTENS = /listens on (http:\/\/\S+)/;

/** A gateway process. */
export interface StartedGateway {
  readonly url: string;
  /** Sends a signal and waits until the process has ended. */
  end(signal: NodeJS.Signals): Promise<void>;
}

/** Starts the gateway of this checkout on a free loopback port. */
export async function startGateway(dataDir: string, variables: Record<string, string> = {}): Promise<StartedGateway> {
  const env = { PATH: process.env["PATH"], HOME: process.env["HOME"], PORT: "0", DATA_DIR: dataDir, LOG_LEVEL: "info", ...variables };
  const child = spawn(process.execPath, ["server/main.ts"], { cwd: CHECKOUT, env, stdio: ["ignore", "pipe", "inherit"] });
  return { url: await waitForAddress(child), end: (signal) => ended(child, signal) };
}

async function waitForAddress(child: ChildProcess): Promise<string> {
  const address = Promise.withResolvers<string>();
  createInterface({ input: child.stdout as NonNullable<typeof child.stdout> }).on("line", (line) => {
    const found = LISTENS.exec(line)?.[1];
    if (found !== undefined) address.resolve(found);
  });
  child.once("exit", (code, signal) => address.reject(new Error(`The gateway exited with ${code ?? signal} before it was listening.`)));
  return address.promise;
}

async function ended(child: ChildProcess, signal: NodeJS.Signals): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const exit = once(child, "exit");
  child.kill(signal);
  await exit;
}
