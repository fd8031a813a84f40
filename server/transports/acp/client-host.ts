import type { CreateTerminalResponse, ReadTextFileResponse, TerminalExitStatus, TerminalOutputResponse } from "@agentclientprotocol/sdk";
import type { ClientMethod } from "../../../generated/acp/methods.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { AgentError } from "../../agents/runtime/agent-runtime.ts";
import type { HostExit, HostTerminals, TurnHost } from "../../agents/runtime/turn-host.ts";
import { truncate } from "../../core/security/error-message.ts";
import type { AcpClient } from "./acp-client.ts";
import { ClientRequestError } from "./client-requests.ts";
import { hostedPath } from "./mapping/client-folder.ts";

/** ACP error code: resource not found. */
const RESOURCE_NOT_FOUND = -32002;

/** File and terminal access provided by a client. */
export interface ClientHost {
  readonly host: TurnHost;
  /** Called after the last update of a turn. Releases the terminals that the agent has released. */
  turnEnded(): void;
}

/**
 * Creates the file and terminal access for a client's turns. Returns null if the client provides neither.
 *
 * @param folder returns the absolute path of the client's current folder
 */
export function clientHost(client: AcpClient, sessionId: string, folder: () => string): ClientHost | null {
  const ask = <Result>(method: ClientMethod, params: object, signal?: AbortSignal) =>
    asAgentError(() => client.requests.ask<Result>(method, { sessionId, ...params }, signal));
  const below = (path: string): string => {
    const found = hostedPath(folder(), path);
    if (found === null) throw new AgentError({ code: "PATH_OUTSIDE_WORKSPACE", message: "The path is outside the client's folder." });
    return found;
  };
  const read: TurnHost["files"]["read"] = async ({ path, line, limit }, signal) => {
    const range = { ...(line === undefined ? {} : { line }), ...(limit === undefined ? {} : { limit }) };
    return (await ask<ReadTextFileResponse>("fs/read_text_file", { path: below(path), ...range }, signal)).content;
  };
  const write: TurnHost["files"]["write"] = async (path, content, signal) => {
    await ask("fs/write_text_file", { path: below(path), content }, signal);
  };
  const released = new Set<string>();
  const terminals: HostTerminals = {
    async create({ cwd, ...command }) {
      const params = { ...command, cwd: cwd === null ? folder() : below(cwd) };
      return (await ask<CreateTerminalResponse>("terminal/create", params)).terminalId;
    },
    async output(terminalId) {
      const { output, truncated, exitStatus } = await ask<TerminalOutputResponse>("terminal/output", { terminalId });
      return { output, truncated, exit: exitStatus == null ? null : hostExit(exitStatus) };
    },
    waitForExit: async (terminalId) => hostExit(await ask<TerminalExitStatus>("terminal/wait_for_exit", { terminalId })),
    kill: async (terminalId) => void (await ask("terminal/kill", { terminalId })),
    async release(terminalId) {
      // Only kill the command now, and release the terminal after the turn. Agents release a terminal before they end its
      // tool call, and the client can show the tool call only while it knows the terminal.
      released.add(terminalId);
      await ask("terminal/kill", { terminalId });
    },
  };
  const host: TurnHost = {
    files: {
      read: client.offers("fs", "readTextFile") ? read : null,
      write: client.offers("fs", "writeTextFile") ? write : null,
    },
    terminals: client.offers("terminal") ? terminals : null,
  };
  if (host.files.read === null && host.files.write === null && host.terminals === null) return null;
  return {
    host,
    turnEnded: () => {
      for (const terminalId of released) {
        // The client may have released the terminal already.
        client.requests.ask("terminal/release", { sessionId, ...{ terminalId } }).catch(() => undefined);
      }
      released.clear();
    },
  };
}

function hostExit({ exitCode, signal }: TerminalExitStatus): HostExit {
  return { exitCode: exitCode ?? null, signal: signal ?? null };
}

async function asAgentError<Result>(run: () => Promise<Result>): Promise<Result> {
  try {
    return await run();
  } catch (error) {
    if (!(error instanceof ClientRequestError)) throw error;
    const code = error.code === RESOURCE_NOT_FOUND ? "FILE_NOT_FOUND" : "AGENT_FAILED";
    throw new AgentError({ code, message: truncate(`The client returned an error: ${error.message}`, LIMITS.errorMessageLength) });
  }
}
