import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { connect } from "node:net";
import { setTimeout as delay } from "node:timers/promises";
import { urlToHttpOptions } from "node:url";
import { cleanUpAtExit } from "./cleanup.ts";
import type { ServerProcess } from "./target.ts";

/** Command line and additional environment of a server. */
export interface StartOptions {
  command: readonly string[];
  env: Readonly<Record<string, string>>;
}

/** Timeout until a server is ready. */
const START_MS = 60_000;
/** Pause between two attempts to connect to a server that has printed its address. */
const POLL_MS = 50;
/** The character after the port shows that the port is complete. */
const ADDRESS = /https?:\/\/[^\s/]*:\d+(?=\D)/g;
/** Maximum length of the startup output kept for error messages. */
const KEPT = 10_000;

/** A server process. It is ready when it has printed its address on standard output, and accepts connections there. */
export class StartedProcess implements ServerProcess {
  readonly url: string;
  readonly port: number;
  readonly ended: Promise<number | string>;
  readonly #child: ChildProcess;

  private constructor(child: ChildProcess, url: string, ended: Promise<number | string>) {
    this.#child = child;
    this.url = url;
    this.port = Number(new URL(url).port);
    this.ended = ended;
  }

  /** Resolves when the server is ready. @throws Error with its output if it fails to start */
  static async start({ command, env }: StartOptions): Promise<StartedProcess> {
    const [program = "", ...args] = command;
    // Standard input stays open, so that a server can end with the suite when the suite is killed.
    const child = spawn(program, args, { env: { ...inherited(), ...env }, stdio: ["pipe", "pipe", "pipe"], detached: true });
    let output = "";
    let address: string | undefined;
    let isStarting = true;
    let timer: NodeJS.Timeout | undefined;
    const left = cleanUpAtExit(() => signalGroup(child, "SIGKILL"));
    child.once("exit", left);
    const ended = new Promise<number | string>((resolve) => child.once("exit", (code, signal) => resolve(code ?? signal ?? 0)));
    const url = new Promise<string>((resolve, reject) => {
      const failed = (why: string) => reject(new Error(`"${command.join(" ")}" ${why}:\n${output.slice(-2000)}`));
      const missing = () => (address === undefined ? "print its address" : `listen on ${address}`);
      timer = setTimeout(() => failed(`did not ${missing()} within ${START_MS / 1000} s`), START_MS);
      const keep = (chunk: Buffer) => {
        output = `${output}${chunk}`.slice(-KEPT);
      };
      child.stdout?.on("data", async (chunk: Buffer) => {
        // Keep reading, so that the pipe does not fill up and block the server.
        if (!isStarting) return;
        keep(chunk);
        if (address !== undefined) return;
        address = ownAddress(output, env);
        if (address === undefined) return;
        // Many servers print their address first, and then fail to listen on it.
        while (isStarting && !(await acceptsConnections(address))) await delay(POLL_MS);
        resolve(address);
      });
      child.stderr?.on("data", keep);
      child.once("error", ({ message }) => reject(new Error(`${message}. The command runs without a shell; pass variables with --env.`)));
      void ended.then((how) => failed(`ended with ${how}`));
    });
    try {
      return new StartedProcess(child, await url, ended);
    } catch (error) {
      signalGroup(child, "SIGKILL");
      throw error;
    } finally {
      isStarting = false;
      clearTimeout(timer);
    }
  }

  get pid(): number {
    return this.#child.pid ?? 0;
  }

  signal(signal: NodeJS.Signals): void {
    signalGroup(this.#child, signal);
  }

  /** Sends a signal and waits until the process has ended. */
  async end(signal: NodeJS.Signals): Promise<number | string> {
    this.signal(signal);
    return this.ended;
  }
}

/** Finds the server's address in its output. Addresses that it was given are those of other servers, which it may have logged. */
function ownAddress(output: string, env: StartOptions["env"]): string | undefined {
  const given = Object.values(env).flatMap((value) => `${value} `.match(ADDRESS) ?? []);
  return output.match(ADDRESS)?.find((address) => !given.includes(address));
}

async function acceptsConnections(address: string): Promise<boolean> {
  try {
    const { hostname, port, protocol } = urlToHttpOptions(new URL(address));
    const socket = connect(Number(port ?? (protocol === "https:" ? 443 : 80)), hostname ?? undefined);
    await once(socket, "connect");
    socket.destroy();
    return true;
  } catch {
    return false;
  }
}

/** Signals the whole process group: the command may be a launcher such as npx that runs the server as a child. */
function signalGroup(child: ChildProcess, signal: NodeJS.Signals): void {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  if (process.platform === "win32") {
    child.kill(signal);
    return;
  }
  try {
    process.kill(-child.pid, signal);
  } catch (error) {
    // The process has just ended.
    if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error;
  }
}

/** Environment that a server inherits: enough to find programs and to trust the same servers, and nothing else that configures it. */
function inherited(): Record<string, string> {
  const names = ["PATH", "HOME", "LANG", "TMPDIR", "NODE_EXTRA_CA_CERTS"];
  return Object.fromEntries(names.flatMap((name) => (process.env[name] === undefined ? [] : [[name, process.env[name] ?? ""]])));
}
