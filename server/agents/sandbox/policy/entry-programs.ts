import { readFile, stat } from "node:fs/promises";
import { basename } from "node:path";
import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { findProgram } from "../../agent-problems.ts";
import { entryMcpServers } from "../../mcp/agent-servers.ts";

const ENGINE = /^(docker|podman)(-compose)?$/;
const SHELL = /^(ba|da|z|k)?sh$/;
/** Programs that start their arguments. */
const WRAPPER = /^(sudo|doas|env|nice|nohup|setsid|stdbuf|timeout)$/;
const SHELL_SCRIPT = /^#!.*[/ ](ba|da|z|k)?sh\b/;
/** A command of a shell that starts a container, or a program in one. */
const CONTAINER_COMMAND = /(^|[\s/("'])(docker|podman)(-compose)?["']?\s(.*\s)?(run|exec|start)(\s|$)/;
/** A command of a shell whose words are only text. */
const TEXT_COMMAND = /^\s*(echo|printf)\s/;
const MAX_SCRIPT_BYTES = 64 * 1024;

/** Whether the program of an entry, or one of its MCP servers, starts `docker` or `podman`: directly, by a wrapper or by a shell script. */
export async function startsContainers(entry: AgentConfig, searchPath: string): Promise<boolean> {
  const programs = [...(entry.runtime === "acp" ? [entry] : []), ...Object.values(entryMcpServers(entry))];
  for (const { command, args = [] } of programs) {
    if (command !== undefined && (await isContainerProgram(command, args, searchPath))) return true;
  }
  return false;
}

async function isContainerProgram(command: string, args: readonly string[], searchPath: string): Promise<boolean> {
  const name = basename(command);
  if (ENGINE.test(name)) return true;
  if (SHELL.test(name) || WRAPPER.test(name)) {
    const scripts = await Promise.all(args.map(smallFile));
    return [args.join(" "), ...scripts.filter((text) => SHELL.test(name) || SHELL_SCRIPT.test(text))].some(hasContainerCommand);
  }
  const script = await smallFile(await findProgram(command, searchPath));
  return SHELL_SCRIPT.test(script) && hasContainerCommand(script);
}

function hasContainerCommand(script: string): boolean {
  const commands = script
    .replace(/(^|\s)#.*/gm, "$1")
    .replaceAll("\\\n", " ")
    .split(/[\n;&|]/);
  return commands.some((command) => !TEXT_COMMAND.test(command) && CONTAINER_COMMAND.test(command));
}

/** Returns the text of a small regular file; empty for anything else. */
async function smallFile(path: string | null): Promise<string> {
  if (path === null) return "";
  const stats = await stat(path).catch(() => null);
  return stats?.isFile() && stats.size <= MAX_SCRIPT_BYTES ? readFile(path, "utf8").catch(() => "") : "";
}
