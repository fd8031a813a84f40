import { type ChildProcess, execFile, spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, onTestFinished } from "vitest";
import { freePort } from "../../scripts/test/free-port.ts";
import { until } from "./cluster.ts";
import { temporaryFolder } from "./temporary-folder.ts";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
/** Ports used in the pages. */
const PORTS = [4100, 4101, 4102, 4103, 4104, 4111, 4201, 4202, 4203];
/** Matches a line that starts a node, which runs until it is stopped. */
const STARTS = /^npm run concordance -- (?=.*--data-dir)(?!restore)/;
const SCRIPT: string = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")).scripts.concordance;
/** With the default timeouts, a busy machine causes elections, during which `status` fails. */
const PATIENT = { ...process.env, CONCORDANCE_ELECTION_MS: "1000", CONCORDANCE_HEARTBEAT_MS: "100" };

const run = promisify(execFile);

/** Returns the shell blocks of a section. @param page path below the root of the checkout */
export function blocksOf(page: string, heading: string): string[] {
  const text = readFileSync(join(ROOT, page), "utf8");
  const section = text.split(/^## /m).find((part) => part.startsWith(`${heading}\n`)) ?? expect.fail(`There is no ${heading}.`);
  return [...section.matchAll(/^```sh\n(.*?)^```/gms)].map(([, code = ""]) => code);
}

/** Returns the rows of the table printed by `status`. */
export function rowsOf(status: string): string[] {
  return status.split("\n").filter((line) => /^[ *!] {2}\S/.test(line) && !line.includes("ADDRESS"));
}

/** Runs blocks of a page on free ports and in a temporary folder. */
export class Walk {
  readonly #folder: string;
  readonly #ports: ReadonlyMap<number, number>;
  readonly #withNpm: boolean;
  readonly #exports: string[] = [];
  readonly #running = new Map<string, ChildProcess>();

  private constructor(folder: string, ports: ReadonlyMap<number, number>, withNpm: boolean) {
    this.#withNpm = withNpm;
    this.#folder = folder;
    this.#ports = ports;
  }

  /** All nodes are killed at the end of the test. @param withNpm false runs the npm script directly, which takes half the time */
  static async begin({ withNpm = false } = {}): Promise<Walk> {
    const ports = await Promise.all(PORTS.map(async (port) => [port, await freePort()] as const));
    const walk = new Walk(await temporaryFolder(), new Map(ports), withNpm);
    onTestFinished(async () => {
      await Promise.all([...walk.#running.keys()].map((folder) => walk.#stop(folder, "SIGKILL")));
    });
    return walk;
  }

  /** Replaces ports, folders and npm in a text. */
  here(text: string): string {
    const direct = this.#withNpm ? text : text.replaceAll("npm run concordance --", SCRIPT);
    const elsewhere = direct.replaceAll("./store", this.#folder);
    return elsewhere.replaceAll(/127\.0\.0\.1:(\d{4})/g, (address, port) => {
      const free = this.#ports.get(Number(port));
      return free === undefined ? address : `127.0.0.1:${free}`;
    });
  }

  /** Returns the data folder of a node. */
  folder(name: string): string {
    return join(this.#folder, name);
  }

  /** Starts the nodes of a block one by one. Stops a running node first, as the page says. */
  async nodes(block: string): Promise<void> {
    for (const line of block.trim().split("\n")) {
      // Already installed.
      if (line === "npm ci") continue;
      expect(line).toMatch(STARTS);
      await this.#start(this.here(line), /--data-dir (\S+)/.exec(this.here(line))?.[1] ?? "");
    }
  }

  /** Runs a block with the variables exported by earlier ones. Returns its output. */
  async shell(block: string): Promise<string> {
    const lines = this.here(block).split("\n");
    this.#exports.push(...lines.filter((line) => line.startsWith("export ")));
    const script = ["set -e", ...this.#exports, ...lines].join("\n");
    const { stdout } = await run("sh", ["-c", script], { cwd: ROOT }).catch((error: Error & { stdout: string; stderr: string }) =>
      expect.fail(`${error.message}\n${error.stdout}${error.stderr}`),
    );
    return stdout;
  }

  /** Waits until `status` shows a leader, and that the nodes have a vote and no lag. */
  async voters(...names: string[]): Promise<void> {
    await until(`${names.join(", ")} can vote`, async () => {
      const rows = rowsOf(await this.shell("npm run concordance -- status || true"));
      return names.every((name) => rows.some((row) => row.includes(` ${name} `) && / yes .* 0 {2}/.test(row)));
    });
  }

  /** Stops a node by its name. */
  async stop(name: string, signal: NodeJS.Signals): Promise<void> {
    await this.#stop(this.folder(name), signal);
  }

  /** Uses a process group, like a terminal. */
  async #start(line: string, folder: string): Promise<void> {
    await this.#stop(folder, "SIGINT");
    const child = spawn("sh", ["-c", line], { cwd: ROOT, env: PATIENT, detached: true, stdio: ["ignore", "pipe", "pipe"] });
    this.#running.set(folder, child);
    let errors = "";
    child.stderr.on("data", (data) => {
      errors += String(data);
    });
    await new Promise<void>((resolve, reject) => {
      createInterface({ input: child.stdout }).on("line", (text) => text.includes("listens on") && resolve());
      child.once("exit", () => reject(new Error(`${line} ended:\n${errors}`)));
    });
  }

  async #stop(folder: string, signal: NodeJS.Signals): Promise<void> {
    const child = this.#running.get(folder);
    if (child?.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const ended = new Promise((resolve) => child.once("close", resolve));
    process.kill(-child.pid, signal);
    await ended;
    this.#running.delete(folder);
  }
}
