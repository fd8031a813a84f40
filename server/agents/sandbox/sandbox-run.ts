import { randomBytes } from "node:crypto";
import { mkdir, mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Duplex } from "node:stream";
import type { AgentConfig } from "../../../generated/gateway/types.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import type { Isolation, PrivateHome } from "../process/isolation.ts";
import { type AgentContext, AgentError } from "../runtime/agent-runtime.ts";
import { LaunchedRunner } from "./launchers/launched-runner.ts";
import { TransparentNetwork } from "./network/transparent-network.ts";
import { RunnerClient } from "./runner/runner-client.ts";
import { RunnerConnection, sandboxEnded } from "./runner/runner-connection.ts";
import type { OpenSandbox, SandboxPart } from "./sandbox-part.ts";
import { SandboxUnavailableError } from "./sandbox-unavailable.ts";

export interface RunnerSandboxOptions extends Pick<AgentContext, "workspace" | "warn"> {
  readonly isolation: Isolation;
  readonly entry: AgentConfig | undefined;
  /** Without it, the home folder is empty and temporary. */
  readonly home: PrivateHome | undefined;
  /** Opened and asked to adapt commands in this order, and closed in reverse. */
  readonly parts: readonly SandboxPart[];
}

/** Failure to open a sandbox. */
export class SandboxOpenError extends AgentError {
  /** The launcher's own message, for the operator. It may contain paths. */
  readonly detail: string;

  constructor(detail: string) {
    const message = "The session's sandbox could not be started. The operator finds the cause in the gateway's log.";
    super({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
    this.detail = detail;
  }
}

/** A sandbox from its opening to its end. */
export class SandboxRun {
  /** Resolves when programs can start. Rejects with an `AgentError`. */
  readonly opened: Promise<{ readonly runner: RunnerClient; readonly home: string }>;
  /** Resolves when the processes have exited and the parts are closed. */
  readonly ended: Promise<void>;
  readonly #options: RunnerSandboxOptions;
  readonly #openParts: SandboxPart[] = [];
  #inside: (Pick<OpenSandbox, "pid" | "network"> & { readonly listeners: Listeners }) | undefined;
  #launched: LaunchedRunner | undefined;
  #connection: RunnerConnection | undefined;
  #scratch: Promise<string> | undefined;
  #killed: Promise<void> | undefined;
  #isClosed = false;

  /** @param previous end of the run before this one, which has used the same parts */
  constructor(options: RunnerSandboxOptions, previous: Promise<void> | undefined) {
    this.#options = options;
    this.opened = this.#open(previous);
    this.ended = this.#finish();
  }

  get isEnding(): boolean {
    return this.#isClosed || this.#connection?.isClosed === true;
  }

  /** Kills every process. Does not wait for the parts, so that they can call it. */
  async kill(): Promise<void> {
    this.#isClosed = true;
    await this.#killProcesses();
  }

  /** Opens the parts of a further user. @throws AgentError */
  async addParts(parts: readonly SandboxPart[]): SandboxRun["opened"] {
    const opened = await this.opened;
    for (const part of parts) if (!part.isShared) await this.#openPart(part);
    return opened;
  }

  /** Closes the parts of a user that leaves. Never rejects. */
  async removeParts(parts: readonly SandboxPart[]): Promise<void> {
    for (const part of parts.toReversed()) if (!part.isShared) await this.#closePart(part);
  }

  async #openPart(part: SandboxPart): Promise<void> {
    if (this.#inside === undefined || this.isEnding) throw sandboxEnded();
    const { listeners, ...inside } = this.#inside;
    this.#openParts.unshift(part);
    await part.open({ ...inside, listen: (port, accept) => listeners.add(part, port, accept), kill: () => this.kill() });
  }

  async #closePart(part: SandboxPart): Promise<void> {
    if (!this.#openParts.includes(part)) return;
    this.#openParts.splice(this.#openParts.indexOf(part), 1);
    this.#inside?.listeners.remove(part);
    await part.close().catch((error: unknown) => this.#cleanupFailed(error));
  }

  #cleanupFailed(error: unknown): void {
    this.#options.warn("sandbox cleanup failed", { detail: String(error) });
  }

  async #open(previous: Promise<void> | undefined): SandboxRun["opened"] {
    try {
      await previous;
      const { runner, home, launched } = await this.#launch();
      const network = (await launched.packetRules) ?? (await TransparentNetwork.open(runner));
      this.#inside = { pid: launched.pid, network, listeners: new Listeners((port, accept) => runner.listen(port, accept)) };
      for (const part of this.#options.parts) await this.#openPart(part);
      // After the parts, so that the limits apply to its process.
      if (this.#options.entry?.runtime === "acp") await runner.openBypass(launched.rootPid);
      return { runner, home };
    } catch (error) {
      const [wasClosed, hasRunner] = [this.#isClosed, this.#connection?.isClosed === false];
      await this.kill();
      if (wasClosed) throw sandboxEnded();
      if (error instanceof SandboxUnavailableError || (hasRunner && error instanceof AgentError)) throw error;
      const detail = this.#launched?.output || (error instanceof AgentError ? await this.#connection?.closed : undefined) || String(error);
      this.#options.warn("sandbox failed to start", { detail });
      throw new SandboxOpenError(detail);
    }
  }

  async #launch(): Promise<{ runner: RunnerClient; home: string; launched: LaunchedRunner }> {
    const scratch = () => (this.#scratch ??= mkdtemp(join(tmpdir(), "diminuendo-sandbox-")));
    const home = this.#options.home ?? { path: join(await scratch(), "home"), mounts: [] };
    if (this.#options.home === undefined) await mkdir(home.path);
    const id = randomBytes(6).toString("hex");
    const launched = await LaunchedRunner.start({ ...this.#options, id, home, scratch });
    const connection = new RunnerConnection(launched.launcher);
    this.#launched = launched;
    this.#connection = connection;
    void launched.launcher.ended.then(() => connection.close("its launcher has exited"));
    if (this.#isClosed) throw sandboxEnded();
    const runner = new RunnerClient(connection, () => this.#killProcesses());
    await runner.hello(id);
    runner.watchNetworkOf(await launched.locate());
    return { runner, home: home.path, launched };
  }

  async #killProcesses(): Promise<void> {
    this.#connection?.close("it was closed");
    this.#killed ??= this.#launched?.kill();
    await this.#killed;
  }

  async #finish(): Promise<void> {
    const { warn } = this.#options;
    const reason = await this.opened.then(
      () => this.#connection?.closed,
      () => undefined,
    );
    const isUnexpected = !this.#isClosed;
    await this.kill();
    if (isUnexpected) warn("sandbox ended unexpectedly", { reason, detail: this.#launched?.output });
    for (const part of [...this.#openParts]) await this.#closePart(part);
    await this.#scratch?.then(removeTree).catch((error: unknown) => this.#cleanupFailed(error));
  }
}

interface Acceptor {
  readonly part: SandboxPart;
  readonly accept: (connection: Duplex) => void;
}

/** The ports on which the parts of an open sandbox listen. A runner never closes a port, so those of a closed part are used again. */
class Listeners {
  readonly #listen: OpenSandbox["listen"];
  /** By port. The last acceptor receives the connections. */
  readonly #ports = new Map<number, { readonly isFixed: boolean; acceptors: Acceptor[] }>();

  constructor(listen: OpenSandbox["listen"]) {
    this.#listen = listen;
  }

  /** See `OpenSandbox.listen`. Several parts can ask for the same port. */
  async add(part: SandboxPart, wanted: number, accept: Acceptor["accept"]): Promise<number> {
    for (const [port, { isFixed, acceptors }] of this.#ports) {
      if (wanted === 0 ? isFixed || acceptors.length > 0 : port !== wanted) continue;
      acceptors.push({ part, accept });
      return port;
    }
    const listener = { isFixed: wanted !== 0, acceptors: [{ part, accept }] };
    const port = await this.#listen(wanted, (connection) => {
      const acceptor = listener.acceptors.at(-1);
      if (acceptor === undefined) connection.destroy();
      else acceptor.accept(connection);
    });
    this.#ports.set(port, listener);
    return port;
  }

  /** Passes no further connections to a part. */
  remove(part: SandboxPart): void {
    for (const listener of this.#ports.values()) listener.acceptors = listener.acceptors.filter((acceptor) => acceptor.part !== part);
  }
}
