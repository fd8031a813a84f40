import type { AgentsFile } from "../../../../generated/gateway/types.ts";
import type { SandboxConfig } from "../../../core/config/sandbox.ts";
import { isWithin } from "../../../files/workspace/workspace-path.ts";
import { sandboxSettings } from "../../entry-sandbox.ts";
import { commandProblem } from "../launchers/command-words.ts";
import { KERNEL_PATH } from "../mounts/masks.ts";
import { resolvePath } from "../mounts/resolve-path.ts";

/**
 * Describes the settings that cannot be enforced with the others, or on this machine.
 *
 * @param hidden see `Isolation.hidden`
 */
export function sandboxConfigProblems({ mode, command, settings }: SandboxConfig, agents: AgentsFile, hidden: readonly string[]): string[] {
  const ofCommand = command === null ? null : commandProblem(command);
  const ofEntries = Object.entries(agents).flatMap(([agentType, entry]) => {
    const sandbox = sandboxSettings(entry);
    const problems = readProblems((sandbox || undefined)?.read, hidden).map((problem) => `sandbox/read ${problem}`);
    if (sandbox === false && mode === "required")
      problems.push("sandbox must not be false with SANDBOX=required. Remove it, or set SANDBOX=auto.");
    if (sandbox && mode === "off")
      problems.push("sandbox has no effect while SANDBOX is off. Remove it, or set SANDBOX to auto or required.");
    return problems.map((problem) => `AGENTS_FILE: "${agentType}": ${problem}`);
  });
  return [
    ...(ofCommand === null ? [] : [`SANDBOX_COMMAND: ${ofCommand}`]),
    ...readProblems(settings.read, hidden).map((problem) => `SANDBOX_READ: ${problem}`),
    ...ofEntries,
  ];
}

function readProblems(paths: readonly string[] | undefined, hidden: readonly string[]): string[] {
  return (paths ?? []).flatMap((path) => {
    const real = resolvePath(path)?.real;
    if (real === undefined) return [`names ${path}, which is not a readable file or folder. Create it, or remove it from the list.`];
    if (!KERNEL_PATH.test(real) && !hidden.some((folder) => isWithin(folder, real))) return [];
    return [`names ${path}, which sandboxes never see: it is the root, or belongs to the kernel or the gateway. Name another place.`];
  });
}
