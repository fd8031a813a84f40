import { untilAborted } from "../../../packages/async/timeout.ts";
import { AgentError } from "../../agents/runtime/agent-runtime.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { reportsFullDisk } from "../../core/util/full-disk.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { lacksFiles } from "../../sessions/errors.ts";
import { GitError } from "../../sessions/git/git.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { RunGroup } from "./run-group.ts";
import { DISK_FULL } from "./run-trouble.ts";
import type { RunServices } from "./run-workspace.ts";
import type { TestRunRequest, TestRunResult } from "./test-run.ts";

interface RunnerContext extends Pick<ModuleContext, "logger"> {
  readonly storage: Pick<ModuleContext["storage"], "layout" | "files">;
  readonly config: Pick<ModuleContext["config"], "devMode">;
}

interface OpenGroup {
  readonly group: RunGroup;
  readonly runs: Set<Promise<unknown>>;
  idle?: NodeJS.Timeout;
}

/** Time for which the set-ups of a group wait for its next run, in ms. */
const IDLE_MS = 30_000;
const NEEDS_SANDBOX = "The test command needs a sandbox, or a session whose agent runs commands on the gateway's machine.";

/** Runs the tests of one checkpoint against the code of another. Works on any worker, and loads no session. */
export class TestRunner {
  readonly #services: RunServices;
  readonly #policy: SessionParts["sandboxPolicy"];
  readonly #isDevelopment: boolean;
  readonly #groups = new Map<string, OpenGroup>();
  readonly #closing = new Map<string, Promise<void>>();
  readonly #onMachine = new SerialQueue();
  readonly #stop = new AbortController();

  constructor(
    { storage, config, logger }: RunnerContext,
    {
      git,
      launchSettings,
      catalogues,
      sandboxPolicy,
    }: Pick<RunServices, "git"> & Pick<SessionParts, "launchSettings" | "catalogues" | "sandboxPolicy">,
    { filler, repositories }: Pick<RunServices, "filler" | "repositories">,
  ) {
    this.#services = { layout: storage.layout, files: storage.files, git, launchSettings, catalogues, filler, repositories, logger };
    this.#policy = sandboxPolicy;
    this.#isDevelopment = config.devMode;
  }

  /** Returns the session whose rules apply to runs of its code and that of other agents. Without a sandbox, one of them must run commands. */
  async rulesFor(tenantId: string, record: SessionRecord, others: readonly Pick<SessionRecord, "agentType">[]): Promise<SessionRecord> {
    const authors = [record, ...others];
    // Code that an agent has written in a sandbox must not run outside of one.
    const isolated = authors.find((one) => this.#policy.isolationOf(one.agentType, record.restrictions?.hosts) !== undefined);
    const agents = await this.#services.catalogues.of(tenantId);
    const { agentType } = isolated ?? authors.find((one) => agents.runsCommands(one.agentType)) ?? record;
    return { ...record, agentType };
  }

  /** Returns a JSON value that is equal for sessions whose code may run in each other's tests, with the same result. */
  async conditionsOf(tenantId: string, { agentType, restrictions, source, projectId }: SessionRecord): Promise<unknown> {
    const isolation = this.#policy.isolationOf(agentType, restrictions?.hosts);
    const reach = isolation
      ? [isolation.sharesNetwork, isolation.hosts]
      : (await this.#services.catalogues.of(tenantId, agentType)).runsCommands(agentType);
    return [reach, restrictions, source?.forkCommit, projectId];
  }

  /** Resolves when all processes of the run have ended. Never rejects. The caller bounds the number of concurrent runs. */
  async run(request: TestRunRequest): Promise<TestRunResult> {
    const signal = AbortSignal.any([request.signal, this.#stop.signal]);
    const open = this.#open(request.group);
    const running = this.#runIn(open.group, { ...request, signal }).catch((error: unknown) => this.#failure(error, signal));
    open.runs.add(running);
    const result = await running;
    open.runs.delete(running);
    clearTimeout(open.idle);
    if (!signal.aborted) open.idle = setTimeout(() => void this.release(request.group), IDLE_MS).unref();
    else await this.release(request.group);
    return signal.aborted ? { status: "cancelled", output: result.output } : result;
  }

  /** Removes the set-ups of a group, unless it has a run. Without this call, they are removed after `IDLE_MS`. Never rejects. */
  async release(name: string): Promise<void> {
    const { group, runs, idle } = this.#open(name);
    if (runs.size > 0) return;
    clearTimeout(idle);
    this.#groups.delete(name);
    const closing = Promise.resolve(this.#closing.get(name)).then(() => group.close());
    this.#closing.set(name, closing);
    await closing;
    if (this.#closing.get(name) === closing) this.#closing.delete(name);
  }

  /** Cancels all runs, and removes their folders. */
  async close(): Promise<void> {
    this.#stop.abort();
    await Promise.all([...this.#groups.values()].flatMap(({ runs }) => [...runs]));
    await Promise.all([...[...this.#groups.keys()].map((name) => this.release(name)), ...this.#closing.values()]);
  }

  #open(name: string): OpenGroup {
    const { folders } = this.#services.layout;
    const gatewayId = typeof folders === "string" ? "" : folders.shared.gatewayId;
    const open = this.#groups.get(name) ?? { group: new RunGroup(this.#services, `${gatewayId}/${name}`), runs: new Set() };
    this.#groups.set(name, open);
    return open;
  }

  async #runIn(group: RunGroup, request: TestRunRequest): Promise<TestRunResult> {
    const { tenantId, session, signal } = request;
    const { agentType, restrictions, source } = session;
    await this.#closing.get(request.group);
    const isolation = this.#policy.isolationOf(agentType, restrictions?.hosts);
    if (isolation?.sharesNetwork === false) return group.run(request, true);
    const catalogue = await this.#services.catalogues.of(tenantId, agentType);
    if (isolation === undefined && !this.#isDevelopment && !catalogue.runsCommands(agentType)) {
      return { status: "error", cause: "not_run", message: NEEDS_SANDBOX, output: "" };
    }
    // On the machine's network, the runs of a repository take turns, because its tests may listen on fixed ports.
    const [turn, done] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    void this.#onMachine.run(source?.repositoryId ?? request.group, () => {
      turn.resolve();
      return done.promise;
    });
    return untilAborted(turn.promise, signal)
      .then(() => group.run(request, isolation !== undefined))
      .finally(done.resolve);
  }

  #failure(error: unknown, signal: AbortSignal): TestRunResult {
    // The caller repeats the run.
    if (lacksFiles(error)) return { status: "cancelled", output: "" };
    if (reportsFullDisk(String(error))) return { ...DISK_FULL, output: "" };
    const isExplained = error instanceof GitError || error instanceof GatewayError || error instanceof AgentError;
    if (!isExplained && !signal.aborted) this.#services.logger.warn({ error }, "preparing a test run failed");
    return {
      status: "error",
      cause: "not_run",
      message: isExplained ? error.message : "The run could not be prepared. The gateway's log has the reason.",
      output: "",
    };
  }
}
