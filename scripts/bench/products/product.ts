import { type ChildProcess, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import type { Page } from "playwright-core";

export const TASK = "Say that you are done.";
/** The scripted model's answer. An agent reports some of its errors as text, too. */
export const ANSWER = "Done.";

/** The repository in which a product runs, and the variables of its user. */
export interface Desk {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
}

/** A program that puts a coding agent into the browser. */
export interface Product {
  /** Runs its command, and waits until it reports its address. The first call also does what a new user has to do. */
  start(): Promise<Server>;
  /** Runs its command that lists sessions, if it has one. */
  listSessions?(): Promise<unknown>;
}

/** A product that runs. */
export interface Server {
  readonly pid: number;
  /** Opens its page, and waits until a task can be typed. */
  show(page: Page): Promise<void>;
  /** Creates a session, and follows its events. Returns a function that runs a turn and returns the answer. */
  openSession(): Promise<() => Promise<string>>;
  stop(): Promise<void>;
}

/** Starts a program, and waits for the first match in its output. @throws Error if it exits before that */
export async function startUntil([command = "", ...args]: readonly string[], desk: Desk, pattern: RegExp): Promise<[ChildProcess, string]> {
  const child = spawn(command, args, { ...desk, stdio: ["pipe", "pipe", "pipe"] });
  let output = "";
  child.stderr.on("data", (chunk) => {
    output += chunk;
  });
  return new Promise((resolve, reject) => {
    child.once("error", reject).once("close", () => reject(new Error(`${command} exited before it was ready. ${output}`)));
    createInterface({ input: child.stdout }).on("line", (line) => {
      output += `${line}\n`;
      const match = pattern.exec(line)?.[0];
      if (match !== undefined) resolve([child, match]);
    });
  });
}

/** Posts JSON, and returns the JSON of the response. @throws Error if the server rejects the request */
export async function post<T>(url: string, body: object, headers: Record<string, string> = {}): Promise<T> {
  const response = await fetch(url, {
    method: "POST",
    headers: { "content-type": "application/json", ...headers },
    body: JSON.stringify(body),
  });
  if (!response.ok) throw new Error(`POST ${url}: ${await response.text()}`);
  return (await response.json()) as T;
}
