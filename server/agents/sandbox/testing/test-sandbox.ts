import { text } from "node:stream/consumers";
import { onTestFinished } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import type { Isolation } from "../../process/isolation.ts";
import { type Environment, minimalEnvironment } from "../../process/process-environment.ts";
import type { ExitStatus, RunningProcess } from "../../process/process-group.ts";
import type { Sandbox } from "../../process/sandbox.ts";
import { type AgentEvent, type AgentLaunchSettings, NO_LAUNCH_SETTINGS } from "../../runtime/agent-runtime.ts";
import { createSandbox, type SandboxOptions } from "../create-sandbox.ts";
import { RunnerSandbox } from "../runner-sandbox.ts";
import type { SandboxPart } from "../sandbox-part.ts";

export interface TestSandboxOptions extends Partial<Pick<SandboxOptions, "entry" | "workspace">> {
  readonly isolation?: Partial<Isolation>;
  readonly launchSettings?: Partial<AgentLaunchSettings>;
  /** Replaces the parts that `createSandbox` chooses. */
  readonly parts?: readonly SandboxPart[];
}

export interface TestSandbox {
  readonly sandbox: Sandbox;
  readonly workspace: string;
  readonly events: readonly AgentEvent[];
  readonly warnings: readonly string[];
  /** Starts a shell script in the workspace. */
  start(script: string, env?: Environment): Promise<RunningProcess>;
  /** Runs a shell script in the workspace to its end. */
  run(script: string, env?: Environment): Promise<ExitStatus & { stdout: string; stderr: string }>;
}

/** Returns rules for a sandbox of bubblewrap that permits no host. */
export function testIsolation(changes: Partial<Isolation> = {}): Isolation {
  return {
    launcher: { kind: "bubblewrap", program: "bwrap" },
    read: [],
    hidden: [],
    sharesNetwork: false,
    hosts: [],
    limits: { processes: 1024, memory: 2 ** 30, diskReserve: 0 },
    ...changes,
  };
}

/** Creates a sandbox that is closed when the test ends. It needs bubblewrap, so name the test `*.sandbox.test.ts`. */
export async function testSandbox({ entry, parts, ...given }: TestSandboxOptions = {}): Promise<TestSandbox> {
  const workspace = given.workspace ?? (await temporaryFolder());
  const isolation = testIsolation(given.isolation);
  const launchSettings = { ...NO_LAUNCH_SETTINGS, isolation, ...given.launchSettings };
  const events: AgentEvent[] = [];
  const warnings: string[] = [];
  const warn = (message: string, detail?: object) => void warnings.push(`${message} ${JSON.stringify(detail)}`);
  const sandbox =
    parts === undefined
      ? createSandbox({ entry, workspace, launchSettings, warn, report: (event) => void events.push(event) })
      : new RunnerSandbox({ entry, workspace, isolation, home: launchSettings.home, warn, parts });
  onTestFinished(() => sandbox.close());
  const start: TestSandbox["start"] = (command, extra) => {
    const env = { ...minimalEnvironment(process.env), ...launchSettings.environment, ...extra };
    return sandbox.start({ command, args: [], cwd: workspace, env, shell: true });
  };
  const run: TestSandbox["run"] = async (script, env) => {
    const program = await start(script, env);
    program.stdin.end();
    const [stdout, stderr, status] = await Promise.all([text(program.stdout), text(program.stderr), program.ended]);
    return { ...status, stdout, stderr };
  };
  return { sandbox, workspace, events, warnings, start, run };
}
