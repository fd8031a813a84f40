import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { objectMembers } from "../trace/match.ts";
import { call } from "../wire/http.ts";
import { type Answer, type Case, type CaseResult, errorAnswer, judge } from "./case.ts";
import { bearer, Conversation, type Server } from "./conversation.ts";

const MESSAGE_OF_REF = "/ref";
const MESSAGE_OF_TYPE = "/type";

/** Operations to run cases over connections. */
export interface CaseRunner {
  open(): Promise<Conversation>;
  ask(conversation: Conversation, one: Case, number: number): Promise<Answer>;
  /** Returns true if the connection still works. */
  isUsable(conversation: Conversation, number: number): Promise<boolean>;
}

/** Number of parallel connections. */
const WORKERS = 4;

/** Processes items in order with several parallel workers. */
export async function inParallel<Item>(items: readonly Item[], work: (item: Item) => Promise<void>): Promise<void> {
  const rest = items.values();
  const worker = async () => {
    for (const item of rest) await work(item);
  };
  await Promise.all(Array.from({ length: WORKERS }, worker));
}

/** Runs cases over several connections. Each connection handles at most `perConnection` cases. */
export async function runOverConnections(line: CaseRunner, cases: readonly Case[], perConnection: number): Promise<CaseResult[]> {
  const verdicts: CaseResult[] = [];
  const chunks = Array.from({ length: Math.ceil(cases.length / perConnection) }, (_, index) =>
    cases.slice(index * perConnection, (index + 1) * perConnection),
  );
  await inParallel(chunks, async (chunk) => {
    let conversation: Conversation | undefined;
    for (const [index, one] of chunk.entries()) {
      conversation ??= await line.open();
      const answer = await line.ask(conversation, one, index + 1);
      const isUsable = answer.problem === undefined && (await line.isUsable(conversation, index + 1));
      verdicts.push(judge(one, isUsable ? answer : { ...answer, problem: answer.problem ?? "the connection stopped working" }));
      if (!isUsable) {
        conversation.end();
        conversation = undefined;
      }
    }
    conversation?.end();
  });
  return verdicts;
}

/** Runs the cases of `/ws`. */
export function runWs(protocol: ProtocolModel, server: Server, cases: readonly Case[]): Promise<CaseResult[]> {
  return runOverConnections({ open: () => openWs(protocol, server), ask: sendMessage, isUsable }, cases, casesPerConnection(protocol));
}

/** Returns the number of cases per connection that stays below the rate limit. Each case sends two messages. */
function casesPerConnection({ limits }: ProtocolModel): number {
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
function socketPath(sockets: ProtocolModel["sockets"], name: string): string {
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

/** Runs the cases of a REST API. */
export async function runRest(server: Server, cases: readonly Case[]): Promise<CaseResult[]> {
  const verdicts: CaseResult[] = [];
  await inParallel(cases, async (one) => {
    verdicts.push(judge(one, await sendRequest(server, one)));
  });
  return verdicts;
}

async function sendRequest(server: Server, { sent }: Case): Promise<Answer> {
  if (!("path" in sent)) throw new Error("The case is not an HTTP request.");
  const { method, path, headers, body } = sent;
  const text = body === undefined ? {} : { body: JSON.stringify(body) };
  const answer = await call({ url: server.url + path, method, headers: { ...bearer(server), ...headers }, ...text, keepsAlive: true });
  if (answer.status < 400) return { code: null, number: answer.status, paths: [] };
  const members = objectMembers(answer.body);
  // Errors of the gateway are the body itself; those of Concordance are in its field `error`.
  return errorAnswer("error" in members ? objectMembers(members["error"]) : members, answer.status);
}
