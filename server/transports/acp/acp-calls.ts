import type * as acp from "@agentclientprotocol/sdk";
import { AGENT_METHODS, type AgentMethod } from "../../../generated/acp/methods.ts";
import { ACP_METHOD_NEEDS } from "../../../generated/gateway/access-tables.ts";
import type { StreamMethods } from "../../../generated/gateway/method-handlers.ts";
import { methodNamed } from "../../../generated/gateway/methods.ts";
import type { Permission } from "../../../generated/gateway/types.ts";
import { resultFrame } from "../../../generated/runtime/rpc.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { canonicalId, requirePermissionOrOwn } from "../../core/request/authorize.ts";
import { currentActor } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { toGatewayError } from "../../core/request/report-error.ts";
import type { Denials } from "../../features/audit/denials.ts";
import type { ConfigCaller } from "../../features/settings/config-caller.ts";
import type { Lifecycle } from "../pipeline/lifecycle.ts";
import type { AcpCaller, AcpConnection } from "./acp-connection.ts";
import type { AgentMethods } from "./agent-methods.ts";
import type { Params, RpcMessage, RpcRequest } from "./json-rpc.ts";
import { rejectionFrame } from "./json-rpc.ts";
import { checkParams } from "./meta.ts";
import type { PromptMethods } from "./prompt-methods.ts";
import { announcedCommands, type SessionMethods } from "./session-methods.ts";

export interface AcpCallsOptions extends Pick<ModuleContext, "metrics" | "logger"> {
  readonly agent: AgentMethods;
  readonly sessions: SessionMethods;
  readonly prompts: PromptMethods;
  readonly config: StreamMethods<ConfigCaller>;
  readonly lifecycle: Lifecycle;
  /** Records calls that were rejected for lack of a permission. */
  readonly denials: Pick<Denials, "add">;
}

/** Handler of a method, called with validated parameters. */
type Handler = (params: never, caller: AcpCaller, cancelled: AbortSignal) => Promise<object>;
/** Handler of a method that does not require authentication. */
type EarlyHandler = (params: never, client: AcpConnection) => Promise<object>;
type EarlyMethod = "initialize" | "authenticate";

const LONG: ReadonlySet<string> = new Set<AgentMethod>(["session/prompt"]);
/** Results longer than this wait until the client has read previous messages, in UTF-16 units. */
const LARGE_RESULT = 64 * 1024;

/** Processes the messages of ACP clients: authenticate, authorize, validate, handle, reply. */
export class AcpCalls {
  readonly #options: AcpCallsOptions;
  readonly #early: Readonly<Record<EarlyMethod, EarlyHandler>>;
  readonly #handlers: Readonly<Record<Exclude<AgentMethod, EarlyMethod | "session/cancel">, Handler>>;

  constructor(options: AcpCallsOptions) {
    this.#options = options;
    const { agent, sessions, prompts } = options;
    this.#early = {
      initialize: (params: acp.InitializeRequest, client) => agent.initialize(params, client),
      authenticate: (params: acp.AuthenticateRequest, client) => agent.authenticate(params, client),
    };
    this.#handlers = {
      logout: (_params, { client }) => agent.logout(client),
      "session/new": (params: acp.NewSessionRequest, caller) => sessions.create(params, caller),
      "session/load": (params: acp.LoadSessionRequest, caller) => sessions.load(params, caller),
      "session/resume": (params: acp.ResumeSessionRequest, caller) => sessions.resume(params, caller),
      "session/list": (params: acp.ListSessionsRequest, caller) => sessions.list(params, caller),
      "session/delete": (params: acp.DeleteSessionRequest, caller) => sessions.delete(params, caller),
      "session/close": (params: acp.CloseSessionRequest, caller) => sessions.close(params, caller),
      "session/set_title": (params: acp.SetSessionTitleRequest, caller) => sessions.setTitle(params, caller),
      "session/set_mode": (params: acp.SetSessionModeRequest, caller) => sessions.setMode(params, caller),
      "session/set_config_option": (params: acp.SetSessionConfigOptionRequest, caller) => sessions.setConfigOption(params, caller),
      "session/prompt": (params: acp.PromptRequest, caller, cancelled) => prompts.prompt(params, caller, cancelled),
    };
  }

  /** Processes a message. Resolves when it has been handled. Never rejects: errors are returned to the client or logged. */
  async receive(client: AcpConnection, message: RpcMessage): Promise<void> {
    switch (message.kind) {
      case "request":
        return this.#answer(client, message);
      case "notification":
      case "response": {
        const here = async () => {
          if (message.kind === "response") client.requests.answered(message.id, message.outcome);
          else await this.#notified(client, message.method, message.params);
        };
        return client.routing === null ? here() : client.routing.pass(message, here);
      }
      case "refused":
        client.channel.send(rejectionFrame(message.id, message.rejection), { method: "", sessionId: null });
        this.#options.metrics.recordMessage({ type: "", outcome: message.rejection.code, durationMs: 0 });
    }
  }

  async #answer(client: AcpConnection, call: RpcRequest): Promise<void> {
    const start = performance.now();
    const { id, method } = call;
    const isLong = LONG.has(method);
    const route = { method, sessionId: sessionIdParam(call.params), answers: call };
    const known = Object.hasOwn(AGENT_METHODS, method) || methodNamed(method) !== undefined;
    let outcome = "ok";
    let hasStarted = false;
    try {
      const cancelled = client.callStarted(id, isLong);
      hasStarted = true;
      const here = () => this.#handle(client, call, cancelled);
      const result = await (client.routing === null ? here() : client.routing.call(call, here));
      if (result === null) return;
      // A large result does not make a client a slow consumer: send it once the client has read previous messages.
      if (result.length > LARGE_RESULT) await client.channel.drained();
      client.channel.send(resultFrame(id, result), route);
      this.#afterwards(client, call, result);
    } catch (error) {
      const rejection = toGatewayError(error, () => this.#options.logger.child({ clientId: client.clientId, method }));
      outcome = rejection.code;
      this.#recordDenial(client, method, rejection);
      client.channel.send(rejectionFrame(id, rejection), route);
    } finally {
      if (hasStarted) client.callEnded(id, isLong);
    }
    this.#options.metrics.recordMessage({ type: known ? method : "", outcome, durationMs: performance.now() - start });
  }

  /** @returns the result as JSON text */
  async #handle(client: AcpConnection, { method, params }: RpcRequest, cancelled: AbortSignal): Promise<string> {
    this.#options.lifecycle.check();
    const configuration = methodNamed(method);
    if (configuration !== undefined) {
      const { member, subscriber, channel, clientId } = client;
      checkParams(configuration.validate, params);
      const actor = { actor: member.actor, address: channel.address, correlationId: clientId };
      const handle = () => configuration.handle(this.#options.config, params, { membership: member, subscriber });
      return configuration.serialize((await currentActor.run(actor, handle)) as never);
    }
    if (!isCallable(method)) throw new GatewayError("METHOD_NOT_FOUND", "The method does not exist.", { method: method.slice(0, 256) });
    if (isEarly(method)) {
      checkParams(AGENT_METHODS[method], params);
      return JSON.stringify(await this.#early[method](params as never, client));
    }
    const caller = this.#admitted(client, method);
    checkParams(AGENT_METHODS[method], params);
    return JSON.stringify(await this.#handlers[method](params as never, caller, cancelled));
  }

  async #notified(client: AcpConnection, method: string, params: Params): Promise<void> {
    const { logger, prompts } = this.#options;
    try {
      if (method === "$/cancel_request") client.cancelCall(params["requestId"]);
      if (method !== "session/cancel") return;
      const caller = this.#admitted(client, method);
      checkParams(AGENT_METHODS[method], params);
      await prompts.cancel(params as acp.CancelNotification, caller);
    } catch (error) {
      // Notifications have no response, so errors caused by the client are dropped.
      if (error instanceof GatewayError) this.#recordDenial(client, method, error);
      else logger.error({ clientId: client.clientId, error }, "failed to handle a notification");
    }
  }

  #recordDenial({ membership, clientId: correlationId, channel }: AcpConnection, action: string, { code }: GatewayError): void {
    if (code !== "FORBIDDEN" || membership === null) return;
    this.#options.denials.add({ membership, address: channel.address, correlationId, action });
  }

  /** @throws GatewayError UNAUTHENTICATED, INVALID_REQUEST, FORBIDDEN */
  #admitted(client: AcpConnection, method: Exclude<AgentMethod, EarlyMethod>): AcpCaller {
    const { member } = client;
    if (client.capabilities === null && method !== "logout")
      throw new GatewayError("INVALID_REQUEST", "The first message must be initialize.");
    const needed: readonly Permission[] = ACP_METHOD_NEEDS[method];
    for (const permission of needed) {
      requirePermissionOrOwn(member, permission);
    }
    return { client, member };
  }

  /** Sends the agent's commands after the response, because the client does not know the session before. */
  #afterwards(client: AcpConnection, { method, params }: RpcRequest, result: string): void {
    if (method !== "session/new" && method !== "session/resume") return;
    const { sessionId = String(params["sessionId"]), _meta } = JSON.parse(result) as Partial<acp.NewSessionResponse>;
    // A client that resumes from a cursor has already received the commands.
    if (_meta?.["resume"] !== "live") return;
    const view = client.sessions.get(canonicalId(sessionId));
    const commands = view === undefined ? null : announcedCommands(view.session);
    if (commands !== null) client.update(canonicalId(sessionId), commands);
  }
}

function isEarly(method: AgentMethod): method is EarlyMethod {
  return method === "initialize" || method === "authenticate";
}

function isCallable(method: string): method is Exclude<AgentMethod, "session/cancel"> {
  return Object.hasOwn(AGENT_METHODS, method) && method !== "session/cancel";
}

function sessionIdParam({ sessionId }: Params): string | null {
  return typeof sessionId === "string" ? sessionId : null;
}
