import type { AgentConfig } from "../../../../generated/gateway/types.ts";
import { isRecord } from "../../../core/util/is-record.ts";
import type { Isolation, SandboxLimits } from "../../process/isolation.ts";
import type { Command } from "../../process/process-group.ts";
import type { AgentContext, AgentEvent } from "../../runtime/agent-runtime.ts";
import type { OpenSandbox, SandboxPart } from "../sandbox-part.ts";
import { DiskCheck } from "./disk-check.ts";
import { exceededLimit, type LimitOutcome } from "./exceeded-limit.ts";
import { limitWatcher } from "./limit-watcher.ts";
import { MemoryMeter } from "./memory-meter.ts";
import { isNamespaceInit, readTree } from "./process-tree.ts";
import { limitThreads, lowerPriority } from "./restrain.ts";
import { UsageCheck } from "./usage-check.ts";
import { WatchedSandbox } from "./watched-sandbox.ts";

interface LimitsOptions extends Pick<AgentContext, "workspace" | "provisions" | "warn"> {
  /** The agent's entry in the catalogue; undefined for programs of the gateway itself. */
  readonly entry: AgentConfig | undefined;
  readonly report: (event: AgentEvent) => void;
}

/** Enforces the limits of a sandbox from outside, by what the kernel reports about its processes. */
export class LimitsPart implements SandboxPart {
  readonly isShared = true;
  readonly #isolation: Pick<Isolation, "launcher" | "limits">;
  readonly #options: LimitsOptions;
  #release: (() => void) | undefined;

  constructor(isolation: Pick<Isolation, "launcher" | "limits">, options: LimitsOptions) {
    this.#isolation = isolation;
    this.#options = options;
  }

  async open(opened: OpenSandbox): Promise<void> {
    const { launcher, limits } = this.#isolation;
    const { workspace, provisions, warn } = this.#options;
    const own = await readTree(opened.pid, Number.POSITIVE_INFINITY);
    if (!own.some(({ pid }) => isNamespaceInit(pid))) warn("limits hold only for the visible descendants of the launcher", { ...limits });
    const runner = own.at(-1);
    if (runner === undefined) return;
    const sandbox = new WatchedSandbox({
      own,
      limits,
      kill: () => opened.kill(),
      report: (limit, outcome) => this.#report(limit, outcome),
      warn: (error) => warn("checking the limits of a sandbox failed", { error: String(error) }),
    });
    for (const { pid } of own) lowerPriority(pid);
    // Other launchers need not create a user namespace.
    if (launcher.kind === "bubblewrap") await limitThreads(runner.pid, sandbox.maxThreads);
    const { home } = provisions;
    const shared = (home?.mounts ?? []).filter((mount) => mount.isWritable).map((mount) => mount.source);
    const disks = await DiskCheck.forFolders(sandbox, home === undefined ? [workspace] : [workspace, home.path], shared);
    const meter = new MemoryMeter(runner.pid);
    const checks = [new UsageCheck(sandbox, meter), ...disks];
    for (const check of checks) limitWatcher.add(check);
    this.#release = () => {
      for (const check of checks) limitWatcher.delete(check);
      sandbox.close();
      meter.close();
    };
  }

  adapt(command: Command): Command {
    limitWatcher.hurry();
    return command;
  }

  async close(): Promise<void> {
    this.#release?.();
    this.#release = undefined;
  }

  #report(limit: keyof SandboxLimits, outcome: LimitOutcome): void {
    const { entry, report, warn } = this.#options;
    const settings = entry !== undefined && "sandbox" in entry ? entry.sandbox : undefined;
    const event = exceededLimit(limit, this.#isolation.limits[limit], isRecord(settings) && settings[limit] !== undefined, outcome);
    warn("a session exceeded a limit of its sandbox", { resource: event.resource, limit: event.limit, killed: event.killed });
    report(event);
  }
}
