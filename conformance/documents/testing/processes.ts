import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { onTestFinished } from "vitest";
import { freePort } from "../../../scripts/test/free-port.ts";
import { GENERATED, HERE, QUICK_AJV } from "./commands.ts";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
/** Full key of a node in development mode. */
export const KEY = "dev";

/** Starts a gateway and a Concordance node. Both are killed when the test ends. @returns their addresses */
export async function startGateway(): Promise<{ gateway: string; concordance: string }> {
  const concordance = await startNode("n1", ["--bootstrap"]);
  const env = { PORT: "0", DATA_DIR: await temporaryFolder(), LOG_LEVEL: "error", CONCORDANCE_URL: concordance };
  const gateway = await started([join(ROOT, "server/test/fixtures/serve-with-parent.js")], env, /listens on (http:\/\/[^\s"]+)/);
  return { gateway, concordance };
}

/** Starts a Concordance node. It is killed when the test ends. @returns its address */
export async function startNode(name: string, begin: readonly string[]): Promise<string> {
  const args = ["--node-id", name, "--listen", "127.0.0.1:0", "--data-dir", await temporaryFolder(), "--log-level", "warn"];
  // Timeouts long enough that a busy machine does not cause elections.
  const timeouts = ["--election-ms", "1500", "--heartbeat-ms", "100"];
  return started([join(ROOT, "concordance/serve.js"), ...args, ...timeouts, ...begin], {}, /listens on (http:\/\/\S+)/);
}

/** Takes the function that kills a process. */
type OnEnd = (end: () => Promise<void>) => void;

/** Starts Prism as a proxy that rejects requests and responses that violate the document. By default it is killed when the test ends. */
export async function startPrism(document: string, upstream: string, onEnd: OnEnd = onTestFinished): Promise<string> {
  const port = String(await freePort());
  const script = join(HERE, "node_modules/@stoplight/prism-cli/dist/index.js");
  const args = ["proxy", join(GENERATED, "openapi", document), upstream, "--errors", "--host", "127.0.0.1", "--port", port];
  await started([...QUICK_AJV, script, ...args], { NO_COLOR: "1" }, /(Prism is listening)/, onEnd);
  return `http://127.0.0.1:${port}`;
}

/**
 * Starts a script and waits until it prints its address. By default it is killed when the test ends. @throws Error with its output if it
 * exits first
 */
async function started(
  args: readonly string[],
  env: Readonly<Record<string, string>>,
  listens: RegExp,
  onEnd: OnEnd = onTestFinished,
): Promise<string> {
  const child = spawn(process.execPath, [...args], {
    env: { PATH: process.env["PATH"], HOME: process.env["HOME"], ...env },
  });
  onEnd(() => ended(child));
  return new Promise((resolve, reject) => {
    let output = "";
    const read = (chunk: Buffer) => {
      output += chunk;
      const address = listens.exec(output)?.[1];
      if (address === undefined) return;
      // The streams keep flowing, so that the pipes do not fill up.
      child.stdout.off("data", read);
      child.stderr.off("data", read);
      resolve(address);
    };
    child.stdout.on("data", read);
    child.stderr.on("data", read);
    child.once("error", reject);
    child.once("exit", (code, signal) =>
      reject(new Error(`${args.join(" ")} exited (${code ?? signal}) before it was listening:\n${output}`)),
    );
  });
}

async function ended(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const exit = once(child, "exit");
  child.kill("SIGKILL");
  await exit;
}

async function temporaryFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "documents-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true, maxRetries: 5 }));
  return folder;
}
