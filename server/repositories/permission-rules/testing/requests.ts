import type { AgentPermission } from "../../../agents/runtime/agent-runtime.ts";

/** Returns the request to run a command, whose option `always` has a label. @param input further fields of the tool's input */
export function askToRun(command: string, label: string, input: object = {}): AgentPermission {
  return {
    title: command,
    toolName: "Bash",
    kind: "execute",
    input: { command, ...input },
    options: [
      { optionId: "once", name: "Yes", kind: "allow_once" },
      { optionId: "always", name: label, kind: "allow_always" },
    ],
  };
}
