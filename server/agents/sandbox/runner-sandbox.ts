import { isDeepStrictEqual } from "node:util";
import type { McpServer } from "@agentclientprotocol/sdk";
import { whenNotHeld, workGuard } from "../../core/util/work-guard.ts";
import type { SessionPorts } from "../process/own-ports.ts";
import type { Command, RunningProcess } from "../process/process-group.ts";
import type { Sandbox, SandboxProcess } from "../process/sandbox.ts";
import { MissingProgramError } from "../process/sandbox.ts";
import { killFound } from "../process/stray-processes.ts";
import { userVariables } from "./mounts/system-files.ts";
import type { RunnerClient } from "./runner/runner-client.ts";
import { sandboxEnded } from "./runner/runner-connection.ts";
import { type RunnerSandboxOptions, SandboxRun } from "./sandbox-run.ts";
import { type SandboxShare, TERMINAL_MARKER } from "./sandbox-sharing.ts";

/** The use of a run by one `RunnerSandbox`. */
interface RunUse {
  readonly run: SandboxRun;
  /** Resolves when the run and the parts of this user are open. */
  readonly opened: SandboxRun["opened"];
  /** Set when it is closed. Resolves when its processes have exited and its parts are closed. */
  left?: Promise<void>;
}

/** Starts programs through a runner, which bubblewrap or the operator's command has isolated. */
export class RunnerSandbox implements Sandbox {
  /** The sandboxes that use each run, including those that are leaving it. */
  static readonly #users = new WeakMap<SandboxRun, Set<RunnerSandbox>>();
  readonly ports: SessionPorts = {
    list: async () => (await this.#ifOpen((runner) => runner.ports.list())) ?? [],
    connect: async (port) => (await this.#ifOpen((runner) => runner.ports.connect(port))) ?? null,
  };
  readonly #options: RunnerSandboxOptions;
  readonly #share: SandboxShare | undefined;
  #stay: RunUse | undefined;

  constructor(options: RunnerSandboxOptions, share?: SandboxShare) {
    this.#options = options;
    this.#share = share;
    share?.sharing.add(share.role, this);
  }

  async start(given: Command): Promise<RunningProcess> {
    const stay = this.#activeStay ?? this.#enter();
    const { runner, home } = await stay.opened;
    const { HOME: wanted } = given.env;
    // The gateway's own home and temporary folder do not exist inside.
    const isMissing = wanted === undefined || (wanted === process.env["HOME"] && !this.#options.home?.mountsGatewayHome);
    const folders = { HOME: isMissing ? home : wanted, TMPDIR: "/tmp" };
    const { isolation } = this.#options;
    const user = isolation.launcher.kind === "bubblewrap" ? userVariables(given.env) : {};
    let command: Command = { ...given, env: { ...given.env, ...folders, ...user, ...workGuard()?.environment } };
    for (const part of this.#options.parts) command = (await part.adapt?.(command)) ?? command;
    await whenNotHeld();
    if (stay.left !== undefined) throw sandboxEnded();
    return runner.start(command).catch((error: NodeJS.ErrnoException) => {
      throw error.code === "ENOENT" ? new MissingProgramError(isolation) : error;
    });
  }

  adaptServer(given: McpServer): McpServer {
    return this.#options.parts.reduce((server, part) => part.adaptServer?.(server) ?? server, given);
  }

  async processes(variable?: string): Promise<SandboxProcess[]> {
    return (await this.#ifOpen((runner) => this.#ownProcesses(runner, variable))) ?? [];
  }

  async hasUnmarkedDaemons(): Promise<boolean> {
    return (await this.#activeStay?.opened.then(({ runner }) => runner.hasUnmarkedDaemons())) ?? false;
  }

  async signal(ids: readonly number[], signal: NodeJS.Signals): Promise<void> {
    await this.#ifOpen((runner) => runner.signal(ids, signal));
  }

  async close(): Promise<void> {
    const stay = this.#stay;
    if (stay === undefined) return;
    stay.left ??= this.#leave(stay);
    await stay.left;
  }

  get #activeStay(): RunUse | undefined {
    const stay = this.#stay;
    return stay === undefined || stay.left !== undefined || stay.run.isEnding ? undefined : stay;
  }

  /** Everything that is fixed when a run opens. */
  get #rules(): unknown {
    const { isolation, entry, workspace, home } = this.#options;
    return [isolation, entry, workspace, home?.path, home?.mounts, home?.readable ?? []];
  }

  /** Joins the run of the partner, else opens one. */
  #enter(): RunUse {
    const previous = this.close();
    const partner = this.#share?.sharing.partnerOf(this);
    const shared =
      partner instanceof RunnerSandbox && isDeepStrictEqual(partner.#rules, this.#rules) ? partner.#activeStay?.run : undefined;
    const run = shared ?? new SandboxRun(this.#options, previous);
    const users = RunnerSandbox.#users.get(run) ?? new Set();
    // An agent whose start was abandoned may still be there. Its processes cannot be distinguished from those of the next one.
    const replaced = [...users].filter((user) => user !== partner && user !== this).map((user) => user.close());
    const opened = shared === undefined ? run.opened : Promise.all([previous, ...replaced]).then(() => run.addParts(this.#options.parts));
    RunnerSandbox.#users.set(run, users.add(this));
    const stay = { run, opened };
    this.#stay = stay;
    // The next program tries again.
    opened.catch(() => (this.#stay === stay ? this.close() : undefined));
    return stay;
  }

  async #leave({ run, opened }: RunUse): Promise<void> {
    const users = RunnerSandbox.#users.get(run) ?? new Set();
    const isUsing = (user: RunnerSandbox) => user.#activeStay?.run === run;
    if ([...users].some((user) => user !== this && isUsing(user))) {
      const killOwn = (runner: RunnerClient) => {
        const find = async () => (await this.#ownProcesses(runner)).map(({ id }) => id);
        return killFound(find, (ids, signal) => runner.signal(ids, signal), "SIGKILL");
      };
      await opened.then(({ runner }) => killOwn(runner)).catch(() => undefined);
      await run.removeParts(this.#options.parts);
      if (!isUsing(this)) users.delete(this);
      if ([...users].some(isUsing)) return;
    }
    await run.kill();
    await run.ended;
  }

  async #ownProcesses(runner: RunnerClient, variable?: string): Promise<SandboxProcess[]> {
    const all = await runner.processes(variable);
    if (this.#share?.sharing.hasTerminals !== true) return all;
    // Second, so that it includes every terminal of the first list.
    const marked = new Set((await runner.processes(TERMINAL_MARKER)).map(({ id }) => id));
    const isOfTerminals = this.#share.role === "terminals";
    return all.filter(({ id, ancestors }) => [id, ...ancestors].some((one) => marked.has(one)) === isOfTerminals);
  }

  /** Returns undefined if the sandbox is not open, or ends meanwhile. It then has no processes. */
  async #ifOpen<T>(request: (runner: RunnerClient) => Promise<T>): Promise<T | undefined> {
    return this.#activeStay?.opened.then(({ runner }) => request(runner)).catch(() => undefined);
  }
}
