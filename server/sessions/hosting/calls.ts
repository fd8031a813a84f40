import type { ErrorCode, HostClientAbilities, HostError, HostOutcome } from "../../../generated/gateway/types.ts";
import { PendingCalls } from "../../../packages/async/pending-calls.ts";
import { AgentError } from "../../agents/runtime/agent-runtime.ts";
import type { HostCommand, HostRead, TurnHost } from "../../agents/runtime/turn-host.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Call } from "./host-protocol.ts";

/** Returns arguments as JSON can hold them: without those at the end that are undefined. */
export function sentArguments(args: readonly unknown[]): unknown[] {
  return args.slice(0, args.findLastIndex((argument) => argument !== undefined) + 1);
}

/** Open calls to the process at the other end. */
export class OpenCalls {
  readonly #open = new PendingCalls<Omit<Call, "id">>();

  /** The calls without a result, oldest first. */
  get unanswered(): Call[] {
    return this.#open.list().map(([id, call]) => ({ id, ...call }));
  }

  /**
   * Makes a call. Rejects with the error of the other side.
   *
   * @param send sends the call
   * @param abort called with the ID of the call when the signal is aborted. The call then still waits for its result.
   */
  async make(
    method: string,
    args: unknown[],
    send: (call: Call) => void,
    signal?: AbortSignal,
    abort?: (id: number) => void,
  ): Promise<unknown> {
    const call = { method, args: sentArguments(args) };
    const outcome = await this.#open.call<HostOutcome>(call, (id) => send({ id, ...call }), signal && abort && { signal, send: abort });
    if (outcome.error !== undefined) throw restoreError(outcome.error);
    return outcome.value;
  }

  /** Handles a result. Ignores that of a call which an earlier process has made. */
  settle(id: number, outcome: HostOutcome): void {
    this.#open.take(id)?.resolve(outcome);
  }

  /** Ends all calls, as the other process is gone. */
  fail(error: HostError): void {
    this.#open.rejectAll(() => restoreError(error));
  }
}

/** Runs what a call asks for. */
export async function callOutcome(run: () => Promise<unknown> | undefined): Promise<HostOutcome> {
  try {
    return { value: await run() };
  } catch (error) {
    return { error: describeError(error) };
  }
}

function describeError(error: unknown): HostError {
  if (error instanceof AgentError) return { kind: "agent", ...error.failure, isSafe: error.isSafe };
  if (error instanceof GatewayError) return { kind: "gateway", code: error.code, message: error.message, data: { ...error.data } };
  return { kind: "other", code: "INTERNAL", message: error instanceof Error ? error.message : String(error) };
}

function restoreError({ kind, code, message, isSafe = false, data }: HostError): Error {
  if (kind === "agent") return new AgentError({ code: code as ErrorCode, message }, { isSafe });
  if (kind === "gateway") return new GatewayError(code as ErrorCode, message, data);
  return new Error(message);
}

/** Calls a method of the client that serves a turn. */
type CallClient = (method: string, args: readonly unknown[], signal?: AbortSignal) => Promise<unknown>;

/** Returns the client of a turn as the agent host sees it: every request goes through the gateway. */
export function remoteHost({ read, write, terminals }: HostClientAbilities, call: CallClient): TurnHost {
  return {
    files: {
      read: read ? (request, signal) => call("read", [request], signal) as Promise<string> : null,
      write: write ? async (path, content, signal) => void (await call("write", [path, content], signal)) : null,
    },
    terminals: terminals
      ? ({
          create: (request) => call("create", [request]),
          output: (terminalId) => call("output", [terminalId]),
          waitForExit: (terminalId) => call("waitForExit", [terminalId]),
          kill: (terminalId) => call("kill", [terminalId]),
          release: (terminalId) => call("release", [terminalId]),
        } as TurnHost["terminals"])
      : null,
  };
}

export function clientAbilities({ files, terminals }: TurnHost): HostClientAbilities {
  return { read: files.read !== null, write: files.write !== null, terminals: terminals !== null };
}

/** Passes a request of the agent host to the client. Returns undefined if the client does not serve such requests. */
export function callClient(
  { files, terminals }: TurnHost,
  method: string,
  args: readonly unknown[],
  signal: AbortSignal,
): Promise<unknown> | undefined {
  const [first, content] = args as [string, string];
  switch (method) {
    case "read":
      return files.read?.(args[0] as HostRead, signal);
    case "write":
      return files.write?.(first, content, signal);
    case "create":
      return terminals?.create(args[0] as HostCommand);
    case "output":
    case "waitForExit":
    case "kill":
    case "release":
      return terminals?.[method](first);
    default:
      return undefined;
  }
}
