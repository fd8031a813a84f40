import { randomUUID } from "node:crypto";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ProcessExited } from "../../../generated/gateway/types.ts";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { AgentError, type AgentLaunchSettings } from "../../agents/runtime/agent-runtime.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { SecretValues } from "../../core/security/secret-values.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { reportedFiles } from "../../files/workspace/versions/newest-versions.ts";
import type { StartingSession } from "../../sessions/agent/launch-settings.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import { SetupFiles } from "../../sessions/reduction/setup-files.ts";
import { readSetup, type SetupRecord, writeSetup } from "../../sessions/reduction/setup-record.ts";
import type { Remotes } from "../remotes/remotes.ts";
import { type CommandPlace, runCommand } from "./run-command.ts";
import { SavedSetup } from "./saved-setup.ts";
import { SetupOutput } from "./setup-output.ts";

export interface SetupCommandsOptions extends Pick<ModuleContext, "storage" | "logger"> {
  readonly directory: Pick<SessionDirectory, "find">;
  readonly catalogue: Pick<AgentCatalogue, "driven" | "runsCommands">;
  readonly remotes: Pick<Remotes, "ofSession">;
  readonly devMode: boolean;
}

type SetupStart = StartingSession & Pick<CommandPlace, "offerHost">;
type Exit = Pick<ProcessExited, "exitCode" | "message">;

/** Interval of `process.output`, in ms. */
const OUTPUT_MS = 250;
/** Length of the output that the agent receives after a failure. */
const REPORTED_LENGTH = 2000;
const STOPPED = "The set-up command was stopped. The next turn runs it again.";

/** Runs the set-up command of a session before its agent starts for the first time, and again when its results are gone. */
export class SetupCommands {
  readonly #options: SetupCommandsOptions;
  /** By session. A start that was abandoned may still be ending its command. */
  readonly #runs = new SerialQueue();
  readonly #stops = new Map<string, AbortController>();

  constructor(options: SetupCommandsOptions) {
    this.#options = options;
  }

  /** IDs of the sessions whose command is running. */
  get running(): string[] {
    return [...this.#stops.keys()];
  }

  /**
   * Runs the command, unless it has ended before. Its failure does not prevent the start: the agent may be able to fix it.
   * For a terminal it only repeats the command, and leaves a failure to the next start of the agent, which has the credentials.
   *
   * @param launch settings all that the agent receives
   * @returns instructions for the agent
   * @throws AgentError if it is stopped
   */
  run(starting: SetupStart, launchSettings: AgentLaunchSettings): Promise<string> {
    const { id } = starting.session;
    return this.#runs.run(id, async () => {
      const stop = new AbortController();
      this.#stops.set(id, stop);
      // A terminal does not wait as long as the command may take.
      const signal = starting.isTerminal ? stop.signal : AbortSignal.any([starting.signal, stop.signal]);
      return this.#runOnce({ ...starting, signal }, launchSettings).finally(() => this.#stops.delete(id));
    });
  }

  /** Stops the command of a session. Resolves when it has exited. */
  async end(sessionId: string): Promise<void> {
    this.#stops.get(sessionId)?.abort();
    await this.#runs.run(sessionId, async () => undefined);
  }

  async #runOnce(starting: SetupStart, launchSettings: AgentLaunchSettings): Promise<string> {
    const { storage, directory, remotes } = this.#options;
    const { layout } = storage;
    const { tenantId, session, signal, filesPlaced } = starting;
    const record: Partial<SetupRecord> = (await readSetup(layout, session.id)) ?? {};
    // Its own command suits the files of a session best. If it has none, or that has failed, the repository may have a new one.
    const isReplaceable = (record.command === undefined || record.report) && !starting.isTerminal && !starting.isPrepared;
    const remote = isReplaceable ? await remotes.ofSession(tenantId, session).catch(() => null) : null;
    const command = remote?.setupCommand || record.command;
    if (command === undefined || launchSettings.awaitsConsent) return "";
    const files = new SetupFiles(layout, session.id);
    const isRepeated = (record.report ?? record.processId) !== undefined && (command !== record.command || (await files.isDue()));
    if (!isRepeated && (record.report !== undefined || starting.isTerminal)) return record.report ?? "";
    // The agent may be working with what it has repaired.
    if (record.report && starting.isTerminal) return record.report;
    const stopped = new AgentError({ code: "AGENT_UNAVAILABLE", message: STOPPED }, { isSafe: true });
    if (signal.aborted) throw stopped;
    const runtime = await directory.find(tenantId, session.id);
    if (record.processId !== undefined) {
      runtime.append([{ type: "process.exited", processId: record.processId, exitCode: null, message: "The gateway was restarted." }]);
    }
    const [processId, secrets] = [randomUUID(), new SecretValues(launchSettings.secrets)];
    await runtime.log.whenPersisted();
    const edited = runtime.log.lastSeq === 0 ? [] : await reportedFiles(storage, session.id);
    await writeSetup(layout, session.id, { command, processId });
    runtime.append([{ type: "process.started", processId, purpose: "setup", command: secrets.remove(command) }]);
    const output = new SetupOutput();
    const send = (isLast: boolean) => runtime.append(output.take(isLast).map((data) => ({ type: "process.output", processId, data })));
    const sending = setInterval(() => send(false), OUTPUT_MS);
    const isUntouched = () => record.command !== undefined && !isRepeated && edited.length === 0 && !runtime.hadProcesses;
    const execute = () => this.#execute(command, starting, launchSettings, output, isUntouched);
    const exit = await files.during(execute, () => !runtime.hadProcesses, edited).finally(() => clearInterval(sending));
    send(true);
    if (signal.aborted) {
      await writeSetup(layout, session.id, { command });
      runtime.append([{ type: "process.exited", processId, exitCode: null, message: STOPPED }]);
      throw stopped;
    }
    await filesPlaced("");
    const report = exit.exitCode === 0 ? "" : setupReport(secrets.remove(command), exit, output.tail);
    const isFinal = report === "" || !starting.isTerminal;
    await writeSetup(layout, session.id, { command, ...(isFinal && { report }) });
    if (report === "") await files.settle();
    runtime.append([{ type: "process.exited", processId, ...exit }]);
    return report;
  }

  async #execute(
    command: string,
    { tenantId, session, workspace, signal, tenantCatalogue, offerHost }: SetupStart,
    given: AgentLaunchSettings,
    output: SetupOutput,
    isUntouched: () => boolean,
  ): Promise<Exit> {
    const { storage, devMode, logger } = this.#options;
    const catalogue = tenantCatalogue ?? this.#options.catalogue;
    const { entry } = catalogue.driven(session.agentType);
    if (given.isolation === undefined && !devMode && !catalogue.runsCommands(session.agentType)) {
      return { exitCode: null, message: "The set-up command needs a sandbox, or an agent that runs commands on the gateway's machine." };
    }
    const place = { entry, workspace, launchSettings: given, offerHost, logger: logger.child({ sessionId: session.id }) };
    const setup = { name: "set-up", command, timeLimitMs: LIMITS.setupTimeout, output, signal } as const;
    const saved = new SavedSetup({ ...place, layout: storage.layout, tenantId, session }, setup);
    if (await saved.restore()) return { exitCode: 0 };
    const { isLate: _isLate, ...exit } = await runCommand(place, setup);
    if (exit.exitCode === 0) await saved.save(isUntouched);
    return exit;
  }
}

function setupReport(command: string, { exitCode, message }: Exit, output: string): string {
  const end = output.slice(-REPORTED_LENGTH).toWellFormed().trim();
  return [
    `The set-up command of this repository failed, so dependencies may be missing: ${command}`,
    message ?? `Its exit code was ${exitCode}.`,
    ...(end === "" ? [] : [`Its output ended with:\n${end}`]),
  ].join("\n");
}
