import { spawn } from "node:child_process";
import { appendFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Readable, Writable } from "node:stream";

/* Runs an agent, and records the messages between the gateway and it in `~/messages.log`: `node wiretap.ts PROGRAM [ARGUMENT…]`. */

const file = join(homedir(), "messages.log");
const [program = "", ...args] = process.argv.slice(2);

function forward(mark: string, from: Readable, to: Writable): void {
  // The receiver may exit first.
  from.pipe(to).on("error", () => undefined);
  createInterface({ input: from }).on("line", (line) => appendFileSync(file, `${mark} ${line}\n`));
}

const agent = spawn(program, args, { stdio: ["pipe", "pipe", "inherit"] });
forward(">", process.stdin, agent.stdin);
forward("<", agent.stdout, process.stdout);
agent.on("close", (code) => process.exit(code ?? 1));
