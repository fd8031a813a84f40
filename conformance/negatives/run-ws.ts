import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { Case, CaseResult } from "./case.ts";
import { Conversation, type Server } from "./conversation.ts";
import { type Answer, errorAnswer } from "./judge.ts";
import { runOverConnections } from "./run-cases.ts";

const MESSAGE_OF_REF = "/ref";
const MESSAGE_OF_TYPE = "/type";

/** Runs the cases of `/ws`. */
export function runWs(protocol: ProtocolModel, server: Server, cases: readonly Case[]): Promise<CaseResult[]> {
  return runOverConnections({ open: () => openWs(protocol, server), ask: sendMessage, isUsable }, cases, casesPerConnection(protocol));
}

/** Returns the number of cases per connection that stays below the rate limit. Each case sends two messages. */
export function casesPerConnection({ limits }: ProtocolModel): number {
  const allowed = limits.find(({ name }) => name === "messagesPerWindow")?.value;
  return allowed === undefined ? 100 : Math.floor((allowed - 4) / 2);
}

/** Opens an authenticated connection. */
export async function openWs({ sockets }: ProtocolModel, server: Server): Promise<Conversation> {
  const conversation = await Conversation.open(server, socketPath(sockets, "ws"));
  const frame = await conversation.hear(({ type }) => type === "authenticated" || type === "error");
  if (frame?.["type"] !== "authenticated") throw new Error(`Authentication on /ws failed: ${frame?.["code"] ?? "no answer"}.`);
  return conversation;
}

/** Returns the path of a socket. */
export function socketPath(sockets: ProtocolModel["sockets"], name: string): string {
  const socket = sockets.find((one) => one.name === name);
  if (socket === undefined) throw new Error(`The spec has no socket "${name}".`);
  return socket.path;
}

async function sendMessage(conversation: Conversation, { sent, field, expected, target }: Case, number: number): Promise<Answer> {
  if (!("message" in sent)) throw new Error("The case is not a message.");
  const isRef = field === MESSAGE_OF_REF;
  const ref = isRef ? sent.message["ref"] : `case-${number}`;
  conversation.say({ ...sent.message, ref });
  // An invalid ref is not echoed.
  const isAnswer =
    isRef && expected.verdict === "refused"
      ? ({ type }: { type?: unknown }) => type === "error"
      : (frame: { ref?: unknown }) => frame.ref === ref;
  const frame = await conversation.hear(isAnswer);
  if (frame === undefined) return { code: null, number: null, paths: [], problem: "no reply with the ref of the message" };
  if (frame["type"] !== "error") return { code: null, number: null, paths: [] };
  const answer = errorAnswer(frame, null);
  const isNamed = field === MESSAGE_OF_TYPE || frame["messageType"] === target;
  return isNamed ? answer : { ...answer, problem: `the error names the message type ${frame["messageType"]}` };
}

async function isUsable(conversation: Conversation, number: number): Promise<boolean> {
  const ref = `ping-${number}`;
  conversation.say({ type: "ping", ref });
  return (await conversation.hear((frame) => frame["ref"] === ref))?.["type"] === "pong";
}
