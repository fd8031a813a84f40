import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { AUTHORITY_BUNDLE } from "../../../../packages/network/variables.ts";
import type { Isolation, PrivateHome } from "../../process/isolation.ts";
import { minimalEnvironment } from "../../process/process-environment.ts";
import type { Command } from "../../process/process-group.ts";
import { readProc } from "../../process/process-table.ts";
import { SandboxCgroup } from "../limits/sandbox-cgroup.ts";
import { visibleLimit } from "../limits/visible-limit.ts";
import { bubblewrapMounts } from "../mounts/bubblewrap-mounts.ts";
import { containerMounts } from "../mounts/container-mounts.ts";
import { ptyFiles, RUNNER, RUNNER_FILES, RUNNER_OPTIONS } from "../runner/program-paths.ts";
import { SandboxUnavailableError } from "../sandbox-unavailable.ts";
import { bubblewrapArguments } from "./bubblewrap.ts";
import { expandCommand } from "./command-words.ts";
import { machineFilter } from "./seccomp-filter.ts";

/** Variables by which container engines find their configuration and their daemon. */
const ENGINE_VARIABLES = [
  ...["XDG_RUNTIME_DIR", "XDG_CONFIG_HOME", "XDG_DATA_HOME", "DBUS_SESSION_BUS_ADDRESS", "CONTAINERS_CONF", "CONTAINERS_STORAGE_CONF"],
  ...["CONTAINER_HOST", "DOCKER_HOST", "DOCKER_CONTEXT", "DOCKER_CONFIG"],
];

export interface LaunchPlan {
  /** Differs each time that a sandbox opens. */
  readonly id: string;
  readonly isolation: Isolation;
  readonly entry: AgentConfig | undefined;
  readonly workspace: string;
  readonly home: PrivateHome;
  /** Returns a folder that is deleted when the sandbox ends. */
  readonly scratch: () => Promise<string>;
}

/** Returns the command that starts the runner in a sandbox, and the contents of its descriptors from 3 on. */
export async function launchCommand(plan: LaunchPlan): Promise<{ command: Command; inputs: readonly (string | Uint8Array)[] }> {
  const { id, isolation, workspace, home } = plan;
  const { launcher, limits } = isolation;
  if (launcher.kind === "unavailable") throw new SandboxUnavailableError(launcher.message);
  const place = { cwd: "/", shell: false };
  if (launcher.kind === "bubblewrap") {
    const cgroup = SandboxCgroup.create(id, limits);
    const memory = Math.min(limits.memory, process.constrainedMemory() || limits.memory);
    const limit = visibleLimit(memory, cgroup?.folder, readProc("self/cgroup"));
    // The bundle is in the data folder, which is hidden.
    const programs = [...sandboxPrograms(plan), ...[process.env[AUTHORITY_BUNDLE] || []].flat()];
    const steps = [...limit, ...(await bubblewrapMounts({ ...plan, env: process.env, programs }))];
    const { args, inputs } = bubblewrapArguments(isolation, steps, [process.execPath, ...RUNNER_OPTIONS, RUNNER], machineFilter());
    // Programs inside can read this environment.
    const command = { ...place, command: launcher.program, args, env: { PATH: process.env["PATH"] ?? "" } };
    return { command: cgroup?.enter(command) ?? command, inputs };
  }
  const rules = { network: isolation.sharesNetwork ? "host" : "none", memory: String(limits.memory), processes: String(limits.processes) };
  const values = { id, runner: RUNNER, node: process.execPath, workspace, home: home.path, ...rules };
  const mounts = await containerMounts({ ...plan, env: process.env, programs: sandboxPrograms(plan) });
  const [command = "", ...args] = expandCommand(launcher.words, values, mounts);
  return { command: { ...place, cwd: process.cwd(), command, args, env: minimalEnvironment(process.env, ENGINE_VARIABLES) }, inputs: [] };
}

/** Returns the files of the gateway that run inside. Only the sandbox of an agent can get terminals. */
function sandboxPrograms({ entry }: LaunchPlan): string[] {
  return [...RUNNER_FILES, ...(entry === undefined ? [] : ptyFiles())];
}
