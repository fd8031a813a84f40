import type { McpServer } from "@agentclientprotocol/sdk";
import type { FromAgentHost, HostCall, HostInput, StartHostedAgent, ToAgentHost } from "../../../generated/gateway/types.ts";
import type { AgentEnvironment } from "../agent/agent-driver.ts";
import type { Input } from "../state/session-machine.ts";

/* The messages of `spec/gateway/agent-host.tsp`, with the types that only the gateway's own code has. */

/**
 * Returns the path of the second socket of an agent host, which only receives `taken`. A connection on which the agent host writes loses
 * what it has not read when the gateway is killed.
 */
export function takenSocket(socket: string): string {
  return `${socket}-taken`;
}

/** Returns the path of the socket for connections to the ports of sessions. It is no longer than that of `takenSocket`. */
export function portsSocket(socket: string): string {
  return `${socket}-ports`;
}

/** Version of the messages. */
export const HOST_PROTOCOL = 1;

/** The call that kills the agent of a session, and returns when it has ended. Its ID is that of no other call. */
export const END_AGENT = { id: 0, method: "endAgent", args: [] };

type WithInput<Message> = Message extends HostInput ? Omit<HostInput, "input"> & { readonly input: Input } : Message;

export type FromHost = WithInput<FromAgentHost>;

export type StartOrder = Omit<StartHostedAgent, "mcpServers"> & { readonly mcpServers: readonly McpServer[] };

export type ToHost = Exclude<ToAgentHost, StartHostedAgent> | StartOrder;

/** A call without what the sender adds to it. */
export type Call = Pick<HostCall, "id" | "method" | "args">;

/** The part of `AgentEnvironment` that is data. */
export interface SentEnvironment extends Pick<AgentEnvironment, "workspace" | "chosenSettings"> {
  /** The launch settings, under the name that hosts of all versions know. */
  readonly provisions: AgentEnvironment["launchSettings"];
}

/** Returns the JSON of a `HostInput` whose input is already serialized. */
export function inputMessage(sessionId: string, n: number, json: string): string {
  return `{"type":"input","sessionId":${JSON.stringify(sessionId)},"n":${n},"input":${json}}`;
}

/** Whether an input only continues a text. No process waits for such an input, so it is acknowledged together with others. */
export function isStreamedText(input: Input): boolean {
  if (input.kind !== "update") return false;
  const { type } = input.event;
  return type === "text_delta" || type === "thinking.progress" || type === "subagent.text";
}
