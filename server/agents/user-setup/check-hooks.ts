import { text } from "node:stream/consumers";
import { isWithin } from "../../files/workspace/workspace-path.ts";
import type { HookNeed, Isolation } from "../process/isolation.ts";
import { type Environment, isOwnMachine } from "../process/process-environment.ts";
import { missingProgramAdvice } from "../process/sandbox.ts";
import { type AgentContext, AgentError, type AgentEvent } from "../runtime/agent-runtime.ts";

/** Prints the index of each pair of a test and a value in its arguments that fails, and then the number of pairs. */
const CHECK = `n=0
while [ $# -gt 0 ]; do
  case $1:$2 in
    program:*/*) [ -f "$2" ] && [ -x "$2" ];;
    program:*|command:*) command -v -- "$2" > /dev/null;;
    file:*) [ -r "$2" ];;
    output:*) [ -w "$2" ];;
    *) false;;
  esac || echo $n
  n=$((n + 1)); shift 2
done
echo $n`;

/**
 * Tests inside of the sandbox that the agent's hooks have what they need. Agents continue without a hook that fails to start.
 *
 * @param env the agent's environment
 * @returns events about the MCP servers of the user that lack something
 * @throws AgentError that names the hook, what it lacks, and the remedy
 */
export async function checkHooks(
  { sandbox, workspace, launchSettings: { home, isolation } }: Pick<AgentContext, "sandbox" | "workspace" | "launchSettings">,
  env: Environment,
): Promise<AgentEvent[]> {
  const needs = home?.hookNeeds ?? [];
  if (isolation === undefined || needs.length === 0) return [];
  const args = ["-c", CHECK, "sh", ...needs.flatMap(({ test, value }) => [test, value])];
  const output = await sandbox.start({ command: "/bin/sh", args, cwd: workspace, env, shell: false }).then(
    (program) => text(program.stdout),
    (error: unknown) => (error instanceof AgentError ? Promise.reject(error) : ""),
  );
  const indexes = output.match(/\d+/g)?.map(Number) ?? [];
  const unmet = indexes.flatMap((index) => needs[index] ?? []);
  const need = unmet.find(({ isServer }) => !isServer);
  if (need === undefined && (indexes.at(-1) === needs.length || needs.every(({ isServer }) => isServer))) {
    return [...new Set(unmet.map(({ hook }) => hook))].map((name) => {
      const own = unmet.filter(({ hook }) => hook === name);
      const fatal = own.find(({ test }) => test !== "variable");
      return fatal ? { type: "mcp_server.failed", name, reason: unmetNeedText(fatal, isolation, workspace) } : variablesNotice(name, own);
    });
  }
  const message =
    need === undefined
      ? "The agent's hooks could not be checked, because /bin/sh has failed in the sandbox."
      : `The hook ${need.hook} cannot run in the sandbox, so the agent was not started. ${unmetNeedText(need, isolation, workspace)}`;
  throw new AgentError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
}

/** A server may run without its variables, so it does not count as failed. */
function variablesNotice(server: string, variables: readonly HookNeed[]): AgentEvent {
  const names = [...new Set(variables.map(({ name }) => name))].join(", ");
  const remedy = isOwnMachine(process.env)
    ? "To give it your variables, run diminuendo --no-sandbox"
    : `Add ${names} to passEnv of the agent's entry.`;
  const title = `The MCP server ${server} may not work: it lacks a variable.`;
  return { type: "agent.notice", severity: "warning", code: "NOT_IN_SANDBOX", title, description: `The sandbox lacks ${names}. ${remedy}` };
}

function unmetNeedText({ name, test, value, isServer }: HookNeed, isolation: Isolation, workspace: string): string {
  if (test === "host") return `It connects to ${name}, which the sandbox rejects. ${value}`;
  if (test === "event") return `The agent skips ${name} hooks over ACP. Remove the hook, or give the agent's entry other settings.`;
  if (test === "engine") return `It needs ${name}, which does not work in a sandbox. Run the server outside, and give the agent its URL.`;
  if (test === "output") return `It writes to ${name}, which is not writable there. Let it write to a path that starts with ~/.`;
  if (test === "command") {
    const remedy =
      isolation.launcher.kind === "bubblewrap" ? "Install it, put its folder on the gateway's PATH" : "Install it in the image";
    const otherwise = isServer ? "or remove the server" : "or add `|| true` to the command if the hook is optional";
    return `It needs ${name}, which is not on the gateway's PATH. ${remedy}, ${otherwise}.`;
  }
  const ofClone = "A new session gets an untracked file with includeUncommitted, and an ignored one with copyFiles of the repository.";
  const ofFile =
    "If the sandbox hides the file, the operator can add it to SANDBOX_READ, or to sandbox.read if the agent's entry has that.";
  const ofMachine = test === "file" ? ofFile : missingProgramAdvice(isolation);
  const advice = value.startsWith("/") && isWithin(workspace, value) ? ofClone : ofMachine;
  const state = test === "program" ? "missing or not executable" : "missing";
  return `It needs ${name}, which is ${state} there. Correct or remove the ${isServer ? "server" : "hook"}, or provide what it needs. ${advice}`;
}
