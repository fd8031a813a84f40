import type { HostedProcesses, HostedScreen, HostProcessCall, HostProcessResult } from "../../../generated/gateway/types.ts";
import { withTimeout } from "../../../packages/async/timeout.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { OpenCalls } from "./calls.ts";
import type { ProcessMethods } from "./session-terminals.ts";

/** Time in ms for a start, which may include that of a container, and for other calls. */
const START_MS = 90_000;
const CALL_MS = 15_000;

export type ProcessMessage = HostedProcesses | HostedScreen | HostProcessResult;

export type ProcessListener = (message: HostedProcesses | HostedScreen) => void;

/** The part of a `HostLink` that is about processes. */
export class ProcessLink {
  /** The sessions that have processes in the agent host, by ID. */
  readonly sessions = new Map<string, HostedProcesses>();
  listener: ProcessListener | undefined;
  readonly #send: (call: HostProcessCall) => void;
  readonly #calls = new OpenCalls();

  constructor(send: (call: HostProcessCall) => void) {
    this.#send = send;
  }

  /** Runs a method on the processes of a session. @throws GatewayError, AgentError */
  async call<Method extends keyof ProcessMethods>(
    sessionId: string,
    method: Method,
    ...args: Parameters<ProcessMethods[Method]>
  ): Promise<Awaited<ReturnType<ProcessMethods[Method]>>> {
    const result = this.#calls.make(method, args, (call) => this.#send({ type: "process_call", sessionId, ...call }));
    const late = () => new GatewayError("AGENT_UNAVAILABLE", "The process that runs the terminals does not answer.");
    return (await withTimeout(result, method === "start" ? START_MS : CALL_MS, late)) as Awaited<ReturnType<ProcessMethods[Method]>>;
  }

  receive(message: ProcessMessage): void {
    if (message.type === "process_result") {
      this.#calls.settle(message.id, message.outcome);
      return;
    }
    if (message.type === "processes") {
      if (message.items.length === 0) this.sessions.delete(message.sessionId);
      else this.sessions.set(message.sessionId, message);
    }
    this.listener?.(message);
  }

  /** The agent host is gone, and its processes with it. */
  hostEnded(): void {
    this.#calls.fail({ kind: "gateway", code: "AGENT_UNAVAILABLE", message: "The process that runs the terminals has exited." });
    for (const hosted of [...this.sessions.values()]) this.receive({ ...hosted, items: [] });
  }
}
