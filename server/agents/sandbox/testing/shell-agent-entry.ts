import { fileURLToPath } from "node:url";
import type { AcpAgent } from "../../../../generated/gateway/types.ts";

/** Entry of an agent that runs its prompt in a shell, or in a terminal of the gateway if it begins with `terminal `. */
export const SHELL_AGENT = {
  runtime: "acp",
  command: process.execPath,
  args: [fileURLToPath(new URL("./shell-agent.js", import.meta.url))],
} satisfies AcpAgent;

let marks = 0;

/** Returns a command that waits outside of its process group and without an environment, and an argument that only its process has. */
export function detachedSleep(): { command: string; mark: string } {
  const mark = `${900 + ++marks}.${process.pid}`;
  return { command: `env -i setsid sleep ${mark} >/dev/null 2>&1 &`, mark };
}
