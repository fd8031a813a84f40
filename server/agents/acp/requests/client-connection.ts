import {
  type ClientConnection,
  type CreateTerminalRequest,
  type CreateTerminalResponse,
  client,
  methods,
  RequestError,
  type Stream,
} from "@agentclientprotocol/sdk";
import type { SecretValues } from "../../../core/security/secret-values.ts";
import type { TurnHost } from "../../runtime/turn-host.ts";
import { hostTerminalId } from "../../runtime/turn-host.ts";
import type { SubagentSessions } from "../updates/subagent-sessions.ts";
import { emptyIfMissing, readHostedFile, rejectLostSecrets, writeHostedFile, writeProjectFile } from "./file-requests.ts";
import { handleRequest } from "./handle-request.ts";
import type { TerminalRequests } from "./terminal-requests.ts";
import { type TerminalHandler, unknownTerminal } from "./terminal-requests.ts";
import { elicit, type PermissionContext, requestPermission } from "./user-requests.ts";

const { session, elicitation, fs, terminal } = methods.client;

/** State of an agent that is needed to answer its requests. */
export interface RequestContext extends PermissionContext {
  /** Whether the workspace is the folder of an editor. */
  readonly isInPlace: boolean;
  /** ID of the agent's session; null while it is being opened. */
  readonly sessionId: string | null;
  readonly subagents: Pick<SubagentSessions, "has">;
  readonly terminals: TerminalRequests;
  /** Secrets that are redacted in the session. */
  readonly secretValues: SecretValues;
  /** See `KnownAgent`. */
  readonly readsMissingFilesAsEmpty: boolean;
  /** File and terminal access provided by the client of the running turn. Null if no turn is running, or the gateway provides it. */
  readonly host: TurnHost | null;
}

/** Connects to an agent and answers its requests. */
export function connectToAgent(stream: Stream, context: RequestContext): ClientConnection {
  const checked = <T extends { sessionId: string }>(params: T): T => {
    const isKnown = context.sessionId === null || params.sessionId === context.sessionId || context.subagents.has(params.sessionId);
    if (!isKnown) throw RequestError.sessionNotFound(params.sessionId);
    return params;
  };
  return client({ name: "diminuendo" })
    .onRequest(session.requestPermission, ({ params, signal }) => handleRequest(() => requestPermission(context, checked(params), signal)))
    .onRequest(elicitation.create, ({ params, signal }) => handleRequest(() => elicit(context.turn, params, signal)))
    .onRequest(fs.readTextFile, ({ params, signal }) =>
      handleRequest(() => {
        const file = readHostedFile(context.host?.files.read ?? null, context.root, checked(params), withdrawalSignal(context, signal));
        return context.readsMissingFilesAsEmpty ? file.catch(emptyIfMissing) : file;
      }),
    )
    .onRequest(fs.writeTextFile, ({ params, signal }) =>
      handleRequest(async () => {
        await rejectLostSecrets(context.root, checked(params), context.secretValues);
        const write = context.host?.files.write ?? null;
        const writeFile = context.isInPlace ? writeProjectFile : writeHostedFile;
        return writeFile(write, context.root, params, context.turn?.output ?? null, withdrawalSignal(context, signal));
      }),
    )
    .onRequest(terminal.create, ({ params }) => handleRequest(() => createTerminal(context, checked(params))))
    .onRequest(terminal.output, ({ params }) =>
      handleRequest(async () => terminalHandler(context, checked(params)).output(params.terminalId)),
    )
    .onRequest(terminal.waitForExit, ({ params }) =>
      handleRequest(async () => terminalHandler(context, checked(params)).waitForExit(params.terminalId)),
    )
    .onRequest(terminal.kill, ({ params }) => handleRequest(async () => terminalHandler(context, checked(params)).kill(params.terminalId)))
    .onRequest(terminal.release, ({ params }) =>
      handleRequest(async () => terminalHandler(context, checked(params)).release(params.terminalId)),
    )
    .connect(stream);
}

/** Aborted when the agent cancels its request, or its prompt is cancelled. */
function withdrawalSignal({ turn }: RequestContext, signal: AbortSignal): AbortSignal {
  return turn === null ? signal : AbortSignal.any([signal, turn.withdrawn]);
}

async function createTerminal({ host, turn, terminals }: RequestContext, params: CreateTerminalRequest): Promise<CreateTerminalResponse> {
  const hosting = host?.terminals ?? null;
  const created = await (hosting === null || turn === null ? terminals.create(params) : turn.hosted.create(hosting, params));
  turn?.terminalOwners.started(created.terminalId, [params.command, ...(params.args ?? [])]);
  return created;
}

/** Returns the handler for a terminal, which runs in the gateway or on a client. */
function terminalHandler({ turn, terminals }: RequestContext, { terminalId }: { terminalId: string }): TerminalHandler {
  if (hostTerminalId(terminalId) === null) return terminals;
  if (turn === null) throw unknownTerminal(terminalId);
  return turn.hosted;
}

/** Requests that wait for a user or a command. */
const SLOW_METHODS: ReadonlySet<string> = new Set([session.requestPermission, elicitation.create, terminal.waitForExit]);

/** Requests that wait for the client if it provides files and terminals. */
const SLOW_HOSTED_METHODS: ReadonlySet<string> = new Set([
  fs.readTextFile,
  fs.writeTextFile,
  terminal.create,
  terminal.output,
  terminal.kill,
  terminal.release,
]);

/** Whether a request of an agent waits for a user, a command or a client. Later messages are then handled before it is answered. */
export function isSlowRequest(method: string, isHosted: boolean): boolean {
  return SLOW_METHODS.has(method) || (isHosted && SLOW_HOSTED_METHODS.has(method));
}
