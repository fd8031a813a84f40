import type { HostClientAbilities } from "../../../generated/gateway/types.ts";
import type { HostCommand, HostRead, TurnHost } from "../../agents/runtime/turn-host.ts";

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
      return terminals?.output(first);
    case "waitForExit":
      return terminals?.waitForExit(first);
    case "kill":
      return terminals?.kill(first);
    case "release":
      return terminals?.release(first);
    default:
      return undefined;
  }
}
