import type * as received from "../../../generated/gateway/handlers.ts";
import { serializeProcessesUpdated } from "../../../generated/gateway/serializers.ts";
import type { HostedProcesses, HostedScreen } from "../../../generated/gateway/types.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import { Topics } from "../../../packages/event-log/topics.ts";
import { isLoopbackHost } from "../../../packages/network/public-address.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { found } from "../../core/request/resource.ts";
import type { AgentHosts } from "../hosting/agent-hosts.ts";
import type { ProcessLink, ProcessListener } from "../hosting/process-link.ts";
import type { Broadcaster } from "../log/broadcaster.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { SessionCall } from "../session-call.ts";
import { type ViewerConnection, Viewers } from "./viewers.ts";

type ViewerCall = Call<SessionRuntime, ViewerConnection>;

/** Checks that a caller may use the terminal interface of the session's agent, which has its keys. @throws GatewayError FORBIDDEN */
export function requireLocalCreator({ session, membership, actor }: SessionCall): void {
  const { userId, pairedDeviceId } = membership;
  if (userId === session.record.createdBy && isLoopbackHost(actor.address ?? "") && pairedDeviceId === undefined) return;
  throw new GatewayError("FORBIDDEN", "Only the session's creator can use its agent in a terminal, and only on the gateway's machine.");
}

/** Connects clients to the terminals of processes, which run in agent hosts. */
export class ProcessesService {
  readonly #hosts: Pick<AgentHosts, "processesOf">;
  readonly #broadcaster: Broadcaster;
  /** By session and process. */
  readonly #viewers = new Map<string, Map<string, Viewers>>();
  readonly #observers = new Topics<ProcessListener>();

  constructor(hosts: Pick<AgentHosts, "processesOf">, broadcaster: Broadcaster) {
    this.#hosts = hosts;
    this.#broadcaster = broadcaster;
  }

  async attachProcess({ type, sessionId, processId }: received.AttachProcessReceived, call: ViewerCall) {
    const link = await this.admit(processId, call);
    const { connection } = call;
    if (!connection?.hasJoined(sessionId)) throw new GatewayError("INVALID_STATE", "Join the session before attaching to its processes.");
    // It fails only if the process is gone, which `processes.updated` reports.
    const requestSnapshot = () => void link.call(sessionId, "requestSnapshot", processId).catch(() => undefined);
    const ofSession = this.#viewers.get(sessionId) ?? new Map<string, Viewers>();
    const viewers = ofSession.get(processId) ?? new Viewers(sessionId, requestSnapshot);
    this.#viewers.set(sessionId, ofSession.set(processId, viewers));
    call.afterReply(() => viewers.add(connection));
    return { messageType: type, sessionId };
  }

  async detachProcess({ type, sessionId, processId }: received.DetachProcessReceived, { connection }: ViewerCall) {
    if (connection !== null) this.#viewers.get(sessionId)?.get(processId)?.delete(connection);
    return { messageType: type, sessionId };
  }

  async writeProcess({ type, sessionId, processId, data }: received.WriteProcessReceived, call: SessionCall) {
    await (await this.admit(processId, call)).call(sessionId, "write", processId, data);
    return { messageType: type, sessionId };
  }

  async resizeProcess({ type, sessionId, processId, columns, rows }: received.ResizeProcessReceived, call: SessionCall) {
    await (await this.admit(processId, call)).call(sessionId, "resize", processId, { columns, rows });
    return { messageType: type, sessionId };
  }

  /** Checks that a caller may use a process. Returns the connection to its agent host. @throws GatewayError NOT_FOUND, FORBIDDEN */
  async admit(processId: string, call: SessionCall): Promise<ProcessLink> {
    const { session } = call;
    const link = this.#hosts.processesOf(session.record.id);
    const process = link?.sessions.get(session.record.id)?.items.find(({ id }) => id === processId);
    const own = found(process ? link : null, "process");
    if (process?.isAgent) requireLocalCreator(call);
    await session.scope.admit(call);
    session.hadProcesses = true;
    return own;
  }

  /** Whether a connection is attached to a process of a session, by default to any. */
  isWatched(sessionId: string, processId?: string): boolean {
    return [...(this.#viewers.get(sessionId) ?? [])].some(([id, { isEmpty }]) => !isEmpty && id === (processId ?? id));
  }

  /** Passes the reports about the processes of a session to a function. Returns a function that stops this. */
  observe(sessionId: string, listener: ProcessListener): () => void {
    this.#observers.add(sessionId, listener);
    return () => void this.#observers.remove(sessionId, listener);
  }

  /** Passes on what an agent host reports. */
  receive(message: HostedProcesses | HostedScreen): void {
    for (const listener of this.#observers.of(message.sessionId)) listener(message);
    const ofSession = this.#viewers.get(message.sessionId);
    if (message.type === "screen") {
      ofSession?.get(message.processId)?.deliver(message);
      return;
    }
    const { sessionId, items: processes } = message;
    for (const processId of ofSession?.keys() ?? []) if (!processes.some(({ id }) => id === processId)) ofSession?.delete(processId);
    if (processes.length === 0) this.#viewers.delete(sessionId);
    const frame = textFrame(serializeProcessesUpdated({ sessionId, processes }));
    for (const subscriber of this.#broadcaster.participants(sessionId)) {
      if (!subscriber.membership?.may("session:write")) continue;
      subscriber.deliverMessage(frame);
      subscriber.flush();
    }
  }
}
