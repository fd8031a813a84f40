import type { McpServer } from "@agentclientprotocol/sdk";
import { whenNotHeld, workGuard } from "../../core/util/work-guard.ts";
import { MissingProgramError } from "../process/missing-program.ts";
import type { Command, RunningProcess } from "../process/process-group.ts";
import type { Sandbox, SandboxProcess } from "../process/sandbox.ts";
import { SANDBOX_USER_NAME } from "./mounts/system-files.ts";
import type { RunnerClient } from "./runner/runner-client.ts";
import { type RunnerSandboxOptions, SandboxRun } from "./sandbox-run.ts";

/** Starts programs through a runner, which bubblewrap or the operator's command has isolated. */
export class RunnerSandbox implements Sandbox {
  readonly #options: RunnerSandboxOptions;
  #run: SandboxRun | undefined;

  constructor(options: RunnerSandboxOptions) {
    this.#options = options;
  }

  async start(given: Command): Promise<RunningProcess> {
    if (this.#run === undefined || this.#run.isEnding) this.#run = new SandboxRun(this.#options, this.#run?.ended);
    const { runner, home } = await this.#run.opened;
    const { HOME: wanted } = given.env;
    // The gateway's own home and temporary folder do not exist inside.
    const isMissing = wanted === undefined || (wanted === process.env["HOME"] && !this.#options.home?.mountsGatewayHome);
    const folders = { HOME: isMissing ? home : wanted, TMPDIR: "/tmp" };
    const { isolation } = this.#options;
    const user = isolation.launcher.kind === "bubblewrap" && given.env["USER"] === process.env["USER"] ? { USER: SANDBOX_USER_NAME } : {};
    let command: Command = { ...given, env: { ...given.env, ...folders, ...user, ...workGuard()?.environment } };
    for (const part of this.#options.parts) command = (await part.adapt?.(command)) ?? command;
    await whenNotHeld();
    return runner.start(command).catch((error: NodeJS.ErrnoException) => {
      throw error.code === "ENOENT" ? new MissingProgramError(isolation) : error;
    });
  }

  adaptServer(given: McpServer): McpServer {
    return this.#options.parts.reduce((server, part) => part.adaptServer?.(server) ?? server, given);
  }

  async processes(variable?: string): Promise<SandboxProcess[]> {
    return (await this.#ifOpen((runner) => runner.processes(variable))) ?? [];
  }

  async signal(ids: readonly number[], signal: NodeJS.Signals): Promise<void> {
    await this.#ifOpen((runner) => runner.signal(ids, signal));
  }

  async close(): Promise<void> {
    const run = this.#run;
    await run?.kill();
    await run?.ended;
  }

  /** Returns undefined if the sandbox is not open, or ends meanwhile. It then has no processes. */
  async #ifOpen<T>(request: (runner: RunnerClient) => Promise<T>): Promise<T | undefined> {
    return this.#run?.opened.then(({ runner }) => request(runner)).catch(() => undefined);
  }
}
