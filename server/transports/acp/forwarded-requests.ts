import type { CreateElicitationResponse, RequestPermissionRequest, RequestPermissionResponse } from "@agentclientprotocol/sdk";
import type { ClientMethod } from "../../../generated/acp/methods.ts";
import type { PermissionRequested, QuestionRequested } from "../../../generated/gateway/types.ts";
import type { RequestAnswer } from "../../agents/runtime/turn-outcome.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { AcpClient } from "./acp-client.ts";
import { ClientRequestError } from "./client-requests.ts";
import { choiceRequest, elicitation, elicitationAnswer, permissionAnswer } from "./mapping/requests.ts";

/** A question or permission request of an agent. */
export type UserRequest = PermissionRequested | QuestionRequested;

export interface ForwardedRequestsOptions extends Pick<ModuleContext, "logger"> {
  readonly session: SessionRuntime;
  readonly client: AcpClient;
  /** The member that answers. */
  readonly member: Membership;
  /** Creates the ACP request for a permission. */
  readonly permissionRequest: (request: PermissionRequested) => RequestPermissionRequest;
  /** Whether no client can answer a request, so that it has to be dismissed. */
  readonly isUnanswerable: (request: UserRequest) => boolean;
}

const DISMISSED: RequestAnswer = { dismissed: true };

/** Forwards the questions and permission requests of a session to a client. The first answer counts, from whatever connection. */
export class ForwardedRequests {
  readonly #options: ForwardedRequestsOptions;
  readonly #open = new Map<string, { request: UserRequest; withdrawn: AbortController }>();
  /** Requests that the client has failed to answer. */
  readonly #rejected = new Set<string>();
  #isLive = false;

  constructor(options: ForwardedRequestsOptions) {
    this.#options = options;
  }

  /** Whether the client is allowed and able to answer a request, and has not failed to do so. */
  canAsk(request: UserRequest): boolean {
    return !this.#rejected.has(request.requestId) && this.#mayAnswer && this.#questionFor(request) !== null;
  }

  /** Adds a request. During the replay it is not forwarded yet, because it may be answered already. */
  add(request: UserRequest): void {
    const entry = { request, withdrawn: new AbortController() };
    this.#open.set(request.requestId, entry);
    if (this.#isLive) void this.#forward(entry.request, entry.withdrawn.signal);
  }

  /** Removes a request that was answered or cancelled. */
  remove(requestId: string): void {
    this.#open.get(requestId)?.withdrawn.abort();
    this.#open.delete(requestId);
    this.#rejected.delete(requestId);
  }

  /** Removes the requests of a turn that has ended. Logs of older versions do not always record the end of a request. */
  removeTurn(turnId: string): void {
    for (const { request } of [...this.#open.values()]) if (request.turnId === turnId) this.remove(request.requestId);
  }

  /** Ends the replay: forwards the requests that are still open. */
  goLive(): void {
    this.#isLive = true;
    for (const { request, withdrawn } of [...this.#open.values()]) void this.#forward(request, withdrawn.signal);
  }

  close(): void {
    for (const requestId of [...this.#open.keys()]) this.remove(requestId);
  }

  get #mayAnswer(): boolean {
    const { member, session } = this.#options;
    return member.may("session:write") && !session.scope.excludes({ membership: member });
  }

  async #forward(request: UserRequest, withdrawn: AbortSignal): Promise<void> {
    const { client, logger, isUnanswerable } = this.#options;
    try {
      const question = this.#mayAnswer ? this.#questionFor(request) : null;
      const answer = question === null ? null : await question(withdrawn);
      if (withdrawn.aborted || !client.channel.isOpen) return;
      // The member may have lost the permission to answer.
      if (answer !== null && this.#mayAnswer) return await this.#answer(request, answer);
      this.#rejected.add(request.requestId);
      if (isUnanswerable(request)) await this.#answer(request, DISMISSED);
    } catch (error) {
      logger.warn({ error }, "failed to answer a request of an agent");
    }
  }

  /** Returns a function that asks the client, or null if the client does not support the request. */
  #questionFor(request: UserRequest): ((withdrawn: AbortSignal) => Promise<RequestAnswer | null>) | null {
    const { client } = this.#options;
    if (request.type === "permission_requested") return (withdrawn) => this.#permission(request, withdrawn);
    const form = client.offers("elicitation", "form") ? elicitation(request) : null;
    if (form !== null) {
      return async (withdrawn) => {
        const response = await this.#request<CreateElicitationResponse>("elicitation/create", form, withdrawn);
        return response === null ? null : elicitationAnswer(response, request);
      };
    }
    const choice = choiceRequest(request);
    if (choice === null) return null;
    return (withdrawn) => this.#choice(request, choice, withdrawn);
  }

  async #permission(request: PermissionRequested, withdrawn: AbortSignal): Promise<RequestAnswer | null> {
    const params = this.#options.permissionRequest(request);
    const response = await this.#request<RequestPermissionResponse>("session/request_permission", params, withdrawn);
    return response === null ? null : permissionAnswer(response, request);
  }

  /** Shows the question as a tool call, as the protocol requires, and completes it afterwards. */
  async #choice(request: QuestionRequested, params: RequestPermissionRequest, withdrawn: AbortSignal): Promise<RequestAnswer | null> {
    const { client, session } = this.#options;
    const { toolCallId, title } = params.toolCall;
    client.update(session.record.id, { sessionUpdate: "tool_call", toolCallId, title, kind: "other", status: "pending" });
    const response = await this.#request<RequestPermissionResponse>("session/request_permission", params, withdrawn);
    client.update(session.record.id, { sessionUpdate: "tool_call_update", toolCallId, status: "completed" });
    return response === null ? null : permissionAnswer(response, request);
  }

  /** Sends a request to the client. Returns null if it fails or the response is invalid. */
  async #request<Response>(method: ClientMethod, params: object, withdrawn: AbortSignal): Promise<Response | null> {
    const { client, session } = this.#options;
    try {
      return await client.requests.ask<Response>(method, { ...params, sessionId: session.record.id }, withdrawn);
    } catch (error) {
      if (error instanceof ClientRequestError) return null;
      throw error;
    }
  }

  async #answer({ requestId }: UserRequest, answer: RequestAnswer): Promise<void> {
    const { client, member, session } = this.#options;
    try {
      await session.scope.admit({ membership: member });
      await session.turn.answer(requestId, answer, member.userId);
    } catch (error) {
      if (!(error instanceof GatewayError)) throw error;
      // Another client has answered first.
      if (error.code === "QUESTION_NOT_FOUND") return;
      if (error.code !== "FORBIDDEN" && error.code !== "CONFIG_UNAVAILABLE") throw error;
      // A response has no reply. The request stays open for others.
      const title = `The request still waits. ${error.message}`;
      client.update(session.record.id, { sessionUpdate: "tool_call", toolCallId: `refused-${requestId}`, title, status: "failed" });
    }
  }
}
