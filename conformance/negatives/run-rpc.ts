import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { Case, CaseResult } from "./case.ts";
import { Conversation, type Server } from "./conversation.ts";
import { type Answer, errorAnswer, objectMembers } from "./judge.ts";
import { runOverConnections } from "./run-cases.ts";
import { casesPerConnection, socketPath } from "./run-ws.ts";

/** A call that always succeeds and has no effect. */
interface NoOpCall {
  method: string;
  params: object;
}

/** Runs the cases of `/acp`. */
export function runAcp(protocol: ProtocolModel, server: Server, cases: readonly Case[]): Promise<CaseResult[]> {
  const open = async () => {
    const conversation = await Conversation.open(server, socketPath(protocol.sockets, "acp"));
    const begun = await callAndWait(conversation, "begin", "initialize", { protocolVersion: 1, clientCapabilities: {} });
    if (begun?.["result"] === undefined) throw new Error("Initializing /acp failed.");
    return conversation;
  };
  return runCalls(open, { method: "config/list", params: { scope: "user", limit: 1 } }, cases, casesPerConnection(protocol));
}

/** Runs the cases of `/stream`. */
export function runStream(protocol: ProtocolModel, server: Server, cases: readonly Case[]): Promise<CaseResult[]> {
  const open = () => Conversation.open(server, socketPath(protocol.sockets, "stream"));
  return runCalls(open, { method: "cluster/status", params: {} }, cases, casesPerConnection(protocol));
}

function runCalls(
  open: () => Promise<Conversation>,
  harmless: NoOpCall,
  cases: readonly Case[],
  perConnection: number,
): Promise<CaseResult[]> {
  const isUsable = async (conversation: Conversation, number: number) => {
    const answer = await callAndWait(conversation, `check-${number}`, harmless.method, harmless.params);
    return answer?.["result"] !== undefined;
  };
  return runOverConnections({ open, ask: sendCall, isUsable }, cases, perConnection);
}

async function sendCall(conversation: Conversation, { sent, expected }: Case, number: number): Promise<Answer> {
  if (!("params" in sent)) throw new Error("The case is not a JSON-RPC call.");
  // An error without a field concerns an unreadable frame, whose id is unknown.
  const isUnreadable = expected.verdict === "refused" && expected.paths.length === 0;
  const answer = await callAndWait(conversation, `case-${number}`, sent.method, sent.params, isUnreadable);
  if (answer === undefined) return { code: null, number: null, paths: [], problem: "no response with the id of the call" };
  if (answer["error"] === undefined) return { code: null, number: null, paths: [] };
  const error = objectMembers(answer["error"]);
  return errorAnswer(objectMembers(error["data"]), Number(error["code"]));
}

function callAndWait(conversation: Conversation, id: string, method: string, params: unknown, isUnreadable = false) {
  conversation.say({ jsonrpc: "2.0", id, method, params });
  return conversation.hear((frame) => frame["id"] === id || (isUnreadable && frame["id"] === null));
}
