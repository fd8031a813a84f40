import { resolve } from "node:path";
import type { Duplex } from "node:stream";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type {
  AgentConfig,
  HostedProcesses,
  HostProcessCall,
  HostProcessResult,
  ScreenUpdate,
  SessionProcess,
} from "../../../generated/gateway/types.ts";
import { withSessionTools } from "../../agents/home/session-tools.ts";
import { NoSandbox } from "../../agents/process/no-sandbox.ts";
import { minimalEnvironment } from "../../agents/process/process-environment.ts";
import type { Sandbox } from "../../agents/process/sandbox.ts";
import { killFound } from "../../agents/process/stray-processes.ts";
import type { AgentEvent, AgentLaunchSettings } from "../../agents/runtime/agent-runtime.ts";
import { createSandbox } from "../../agents/sandbox/create-sandbox.ts";
import { PtyProcess } from "../../agents/sandbox/runner/pty-process.ts";
import { SandboxSharing, TERMINAL_MARKER } from "../../agents/sandbox/sandbox-sharing.ts";
import { startAgentTerminal, type TerminalConversation } from "../../agents/terminals/agent-terminal.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { found } from "../../core/request/resource.ts";
import { SecretValues } from "../../core/security/secret-values.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { RejectedHosts } from "../agent/sandbox-reports.ts";
import { callOutcome } from "./calls.ts";
import type { FromHost } from "./host-protocol.ts";
import { entryDigest } from "./start-digests.ts";

/** `PROMPT_DIRTRIM` shortens the long path of the workspace in the prompt of bash. */
const TERMINAL_VARIABLES = { TERM: "xterm-256color", COLORTERM: "truecolor", PROMPT_DIRTRIM: "1" };

/** The connection to the current gateway. Messages are lost while there is none. */
export interface GatewayChannel {
  readonly send: (message: FromHost) => void;
  readonly drained: () => Promise<void>;
}

type Size = Pick<ScreenUpdate, "columns" | "rows">;

/** Everything that an agent host needs to start a process. */
export interface ProcessOrder extends Size {
  readonly tenantId: string;
  readonly process: SessionProcess;
  readonly entry: AgentConfig;
  readonly workspace: string;
  /** The launch settings, under the name that hosts of all versions know. */
  readonly provisions: AgentLaunchSettings;
  /** Set if the process is the agent. The launch settings then have its keys. */
  readonly conversation?: TerminalConversation | undefined;
}

/** Methods that the gateway calls. */
export type ProcessMethods = Pick<
  SessionTerminals,
  "start" | "write" | "resize" | "requestSnapshot" | "remove" | "end" | "hasJob" | "ports" | "usesMachineNetwork"
>;

interface Terminal {
  view: SessionProcess;
  readonly pty: PtyProcess;
  readonly hosts: RejectedHosts;
}

/** The processes of a session in the agent host. They keep their sandbox open while any of them runs. */
export class SessionTerminals {
  readonly sharing = new SandboxSharing();
  readonly #sessionId: string;
  readonly #gateway: GatewayChannel;
  /** By ID, oldest first. */
  readonly #terminals = new Map<string, Terminal>();
  readonly #changes = new SerialQueue();
  #openChanges = 0;
  #origin = { tenantId: "", entry: "" };
  #sandbox: Sandbox | undefined;

  constructor(sessionId: string, gateway: GatewayChannel) {
    this.#sessionId = sessionId;
    this.#gateway = gateway;
  }

  get isInUse(): boolean {
    return this.#terminals.size > 0 || this.#openChanges > 0;
  }

  get summary(): HostedProcesses {
    return { type: "processes", sessionId: this.#sessionId, ...this.#origin, items: [...this.#terminals.values()].map(({ view }) => view) };
  }

  /** No-op if the process exists. @throws GatewayError INVALID_STATE, AGENT_UNAVAILABLE; AgentError */
  start(order: ProcessOrder): Promise<void> {
    return this.#change(async () => {
      const { tenantId, entry, process: view } = order;
      if (this.#terminals.has(view.id)) return;
      if (this.#running.length >= LIMITS.sessionProcesses) {
        throw new GatewayError("INVALID_STATE", `The session has the maximum of ${LIMITS.sessionProcesses} terminals. Close one first.`);
      }
      const terminal = { view, pty: await this.#open(order), hosts: new RejectedHosts() };
      const exited = this.#terminals.values().find((one) => one.view.exitCode !== undefined);
      if (exited !== undefined && this.#terminals.size >= LIMITS.sessionProcesses) this.#terminals.delete(exited.view.id);
      this.#terminals.set(view.id, terminal);
      this.#origin = { tenantId, entry: entryDigest(entry, process.env) };
      this.#gateway.send(this.summary);
      void terminal.pty.exited.then((exitCode) =>
        this.#change(async () => {
          terminal.view = { ...terminal.view, exitCode };
          if (this.#terminals.has(view.id)) this.#gateway.send(this.summary);
        }),
      );
    });
  }

  /** @throws GatewayError NOT_FOUND, INVALID_STATE */
  write(processId: string, data: string): void {
    this.#find(processId).write(data);
  }

  /** @throws GatewayError NOT_FOUND, INVALID_STATE */
  resize(processId: string, size: Size): void {
    this.#find(processId).resize(size);
  }

  /** @throws GatewayError NOT_FOUND */
  requestSnapshot(processId: string): void {
    this.#find(processId).requestSnapshot();
  }

  /** @throws GatewayError NOT_FOUND */
  remove(processId: string): Promise<void> {
    return this.#change(async () => {
      await this.#find(processId).end();
      this.#terminals.delete(processId);
      this.#gateway.send(this.summary);
    });
  }

  /** Removes all processes, and kills what they have left behind. */
  end(): Promise<void> {
    return this.#change(async () => {
      if (this.#terminals.size === 0) return;
      await Promise.all(this.#running.map(({ pty }) => pty.end()));
      this.#terminals.clear();
      await this.#closeUnused();
      this.#gateway.send(this.summary);
    });
  }

  /** Whether anything runs but shells at their prompts, also in the background or detached from its terminal. */
  async hasJob(): Promise<boolean> {
    const ptys = this.#running.map(({ pty }) => pty);
    if ((await Promise.all(ptys.map((pty) => pty.isAtPrompt()))).includes(false)) return true;
    if (await this.#sandbox?.hasUnmarkedDaemons?.()) return true;
    const processes = (await this.#sandbox?.processes()) ?? [];
    return processes.some(({ id, ancestors: [parent] }) => !ptys.some(({ pid }) => pid === id || pid === parent));
  }

  /** Returns the ports on which the terminals or the agent listen. */
  async ports(): Promise<number[]> {
    return (await Promise.all(this.sharing.ports.values().map((ports) => ports.list()))).flat();
  }

  /** Whether its programs share their ports with those of other sessions. */
  usesMachineNetwork(): boolean {
    return this.sharing.usesMachineNetwork;
  }

  /** Connects to one of these ports. Returns null for any other. */
  async connect(port: number): Promise<Duplex | null> {
    for (const ports of this.sharing.ports.values()) {
      const connection = await ports.connect(port);
      if (connection !== null) return connection;
    }
    return null;
  }

  get #running(): Terminal[] {
    return [...this.#terminals.values()].filter(({ view }) => view.exitCode === undefined);
  }

  #find(processId: string): PtyProcess {
    return found(this.#terminals.get(processId), "process").pty;
  }

  #change(run: () => Promise<void>): Promise<void> {
    this.#openChanges++;
    return this.#changes.run("", () => run().finally(() => this.#closeUnused())).finally(() => this.#openChanges--);
  }

  async #closeUnused(): Promise<void> {
    if (this.#running.length > 0) return;
    await this.#sandbox?.close();
    this.#sandbox = undefined;
  }

  /** Shows a notice on the running processes. The agent, if there is one, shows it in its turn like those of its own commands. */
  #report(event: AgentEvent): void {
    this.sharing.report(event);
    // A command already runs while its start is in progress.
    void this.#changes.run("", async () => this.#addNotice(event));
  }

  #addNotice(event: AgentEvent): void {
    let hasChanged = false;
    for (const terminal of this.#running) {
      const shown = terminal.hosts.filter(event);
      if (shown?.type !== "agent.notice") continue;
      const { type: _type, severity: _severity, ...notice } = shown;
      terminal.view = { ...terminal.view, notices: [...(terminal.view.notices ?? []), notice] };
      hasChanged = true;
    }
    if (hasChanged) this.#gateway.send(this.summary);
  }

  async #open({
    process: { id: processId, command },
    entry,
    workspace,
    provisions: launchSettings,
    conversation,
    columns,
    rows,
  }: ProcessOrder): Promise<PtyProcess> {
    const [sessionId, { send, drained }] = [this.#sessionId, this.#gateway];
    const warn = (message: string, detail: unknown) => send({ type: "warn", sessionId, message, detail });
    const share = { sharing: this.sharing, role: "terminals" } as const;
    const report = (event: AgentEvent) => this.#report(new SecretValues(launchSettings.secrets).removeFrom(event));
    const onUpdate = (update: ScreenUpdate) => {
      send({ type: "screen", sessionId, processId, update });
      return drained();
    };
    if (conversation !== undefined && entry.runtime === "acp") {
      const terminal = { env: TERMINAL_VARIABLES, columns, rows, onUpdate };
      const show = (event: AgentEvent) => this.#addNotice(new SecretValues(launchSettings.secrets).removeFrom(event));
      return startAgentTerminal(
        conversation,
        { entry, workspace, launchSettings, share: { ...share, role: "agent" }, warn, report: show },
        terminal,
      );
    }
    // Terminals outlive the gateway, which may have started them while sandboxes were off.
    if (this.#sandbox instanceof NoSandbox && launchSettings.isolation !== undefined)
      throw new GatewayError("INVALID_STATE", "The session has terminals from before it had a sandbox. Close them first.");
    this.#sandbox ??= createSandbox({ entry, workspace, launchSettings, share, warn, report, reportsAllHosts: true });
    const [sandbox, marker] = [this.#sandbox, `${TERMINAL_MARKER}_${processId.replaceAll("-", "")}`];
    const env = {
      LANG: "C.UTF-8",
      ...minimalEnvironment(process.env),
      ...launchSettings.environment,
      ...TERMINAL_VARIABLES,
      [TERMINAL_MARKER]: "1",
      [marker]: "1",
    };
    const leftBehind = async () => (await sandbox.processes(marker)).map(({ id }) => id);
    return PtyProcess.start({
      sandbox,
      // Nothing would show a program that has left its terminal, for example with `setsid`.
      onExit: async () => void (await killFound(leftBehind, (ids, signal) => sandbox.signal(ids, signal), "SIGTERM")),
      isolation: launchSettings.isolation,
      cwd: resolve(workspace),
      env: await withSessionTools(env, workspace, launchSettings),
      command,
      columns,
      rows,
      warn,
      onUpdate,
    });
  }
}

/** The processes of all sessions of an agent host. */
export class ProcessHost {
  readonly #gateway: GatewayChannel;
  readonly #sessions = new Map<string, SessionTerminals>();

  constructor(gateway: GatewayChannel) {
    this.#gateway = gateway;
  }

  get all(): HostedProcesses[] {
    return [...this.#sessions.values()].flatMap(({ summary }) => (summary.items.length > 0 ? [summary] : []));
  }

  get isEmpty(): boolean {
    return !this.#sessions.values().some(({ isInUse }) => isInUse);
  }

  sharingOf(sessionId: string): SandboxSharing {
    return this.#of(sessionId).sharing;
  }

  /** See `SessionTerminals`. */
  async connect(sessionId: string, port: number): Promise<Duplex | null> {
    return this.#sessions.get(sessionId)?.connect(port) ?? null;
  }

  /** Never rejects. */
  async answer({ sessionId, id, method, args }: HostProcessCall): Promise<HostProcessResult> {
    const terminals = this.#of(sessionId);
    const outcome = await callOutcome(async () => Reflect.apply(terminals[method as keyof ProcessMethods], terminals, args));
    return { type: "process_result", sessionId, id, outcome };
  }

  /** Begins to end all processes, as no gateway needs them any more. */
  endAll(): void {
    for (const terminals of this.#sessions.values()) if (terminals.summary.items.length > 0) void terminals.end();
  }

  /** Drops the sessions that have neither processes nor an agent. */
  removeUnused(hasAgent: (sessionId: string) => boolean): void {
    for (const [sessionId, { isInUse }] of this.#sessions) if (!isInUse && !hasAgent(sessionId)) this.#sessions.delete(sessionId);
  }

  #of(sessionId: string): SessionTerminals {
    const terminals = this.#sessions.get(sessionId) ?? new SessionTerminals(sessionId, this.#gateway);
    this.#sessions.set(sessionId, terminals);
    return terminals;
  }
}
