import { expect, test } from "vitest";
import type { Session, StateSnapshot } from "#sdk";
import { idle } from "#sdk/gateway/activity-watch";
import { testClient, until } from "#sdk/testing/test-client";
import { delta, type ScriptedConnection, ScriptedGateway, SESSION_ID, TURN_ID } from "../../testing/scripted-gateway.ts";
import { plain } from "../style.ts";
import { Conversation } from "./conversation.ts";

interface Held {
  gateway: ScriptedGateway;
  connection: ScriptedConnection;
  conversation: Conversation;
  /** The printed text. */
  printed: () => string;
  /** The current prompt. */
  asked: () => string | null;
  wait: (holds: () => boolean) => Promise<void>;
}

/** A conversation in an interactive terminal, with a scripted gateway. */
async function converse(snapshot: Partial<StateSnapshot> = {}, { interactive = true, activity = {} } = {}): Promise<Held> {
  const gateway = await ScriptedGateway.start();
  const client = testClient(gateway.url);
  void client.connect();
  const connection = await gateway.open();
  const joined = client.join(SESSION_ID);
  await connection.admit(snapshot);
  let printed = "";
  let asked: string | null = null;
  const screen = {
    interactive,
    print: (text: string) => {
      printed += text;
    },
    restore: (text: string) => {
      printed += `[field: ${text}]`;
    },
    ask: (label: string | null) => {
      asked = label;
    },
  };
  const preview = () => Promise.reject(new Error("No preview."));
  const readActivity = async () => (session: Session) => ({ ...idle(session), ...activity });
  const conversation = new Conversation(client, await joined, screen, plain, preview, readActivity);
  conversation.start();
  return { gateway, connection, conversation, printed: () => printed, asked: () => asked, wait: until };
}

const usage = { inputTokens: 1, outputTokens: 2 };
const started = (seq: number, clientTurnId: unknown) => ({ ...delta(seq), type: "turn_started", text: "hello", userId: "u", clientTurnId });
const completed = (seq: number) => ({ ...delta(seq), type: "turn_complete", finalText: "", stopReason: "end_turn", usage });
const permission = (seq: number) => ({
  ...delta(seq),
  type: "permission_requested",
  requestId: "r",
  title: "Run it",
  options: [{ optionId: "allow", name: "Yes", kind: "allow_once" }],
});

test("what a person typed is not printed again, and nothing is asked for while the turn runs", async () => {
  const { connection, conversation, printed, asked, wait } = await converse();
  expect(asked()).toBe("> ");
  conversation.line("hello");
  expect(asked()).toBeNull();
  const message = await connection.next("run_turn");
  expect(message).toMatchObject({ text: "hello", whenBusy: "queue" });
  connection.ack(message, { turnId: TURN_ID });
  connection.send(started(1, message["clientTurnId"]), delta(2));
  await wait(() => printed() === "text 2");
  expect(asked()).toBeNull();
  connection.send(completed(3));
  await wait(() => asked() === "> ");
  expect(printed()).toBe("text 2\n— 1 tokens in, 2 out\n");
});

test("a turn of someone else is printed with its text, and takes the place of the prompt", async () => {
  const { connection, printed, asked, wait } = await converse();
  connection.send(started(1, "theirs"));
  await wait(() => printed() === "> hello  u\n");
  expect(asked()).toBeNull();
});

test("the history ends with a plan that has open steps", async () => {
  const { connection, conversation, printed, wait } = await converse();
  connection.send({ ...delta(1), type: "plan.updated", entries: [{ content: "Test it", priority: "low", status: "pending" }] });
  await wait(() => printed() !== "");
  const plan = printed();
  conversation.line("/history");
  const { ref } = await connection.next("get_history");
  connection.send({ type: "history", ref, sessionId: SESSION_ID, messages: [], nextBeforeSeq: null });
  await wait(() => printed() === `${plan}No messages yet.\n${plan}`);
});

test("a line that is typed while a turn runs is the next turn, and the place in the queue is told", async () => {
  const { connection, conversation, printed, wait } = await converse();
  connection.send(started(1, "theirs"));
  await wait(() => printed() !== "");
  conversation.line("me too");
  connection.ack(await connection.next("run_turn"), { turnId: TURN_ID, queued: true, position: 1 });
  await wait(() => printed().endsWith("Queued at position 1.\n"));
});

test("a request is asked for by its label until it is answered, here or elsewhere", async () => {
  const { connection, conversation, printed, asked, wait } = await converse();
  connection.send(started(1, "theirs"), permission(2));
  await wait(() => asked() === "answer [1-1]: ");
  conversation.line("7");
  expect(printed()).toContain("Type a number from 1 to 1");
  connection.send({ ...delta(3), type: "approval_resolved", requestId: "r", approved: true, userId: "someone else" });
  await wait(() => asked() === null);
  conversation.line("1");
  expect((await connection.next("run_turn"))["text"]).toBe("1");
});

test("a command may be given while something is asked for", async () => {
  const { connection, conversation, asked, wait } = await converse();
  connection.send(started(1, "theirs"), permission(2));
  await wait(() => asked() === "answer [1-1]: ");
  conversation.line("/steer left");
  connection.ack(await connection.next("steer"), { turnId: TURN_ID });
  conversation.line("1");
  expect(await connection.next("answer_question")).toMatchObject({ requestId: "r", optionId: "allow" });
});

test.each(["/stopp", "/read", "/etc/hosts"])("%s is no answer to a question, and //TEXT answers /TEXT", async (line) => {
  const { connection, conversation, printed, asked, wait } = await converse();
  const question = { ...delta(2), type: "question_requested", requestId: "r", question: "Where?" };
  connection.send(started(1, "theirs"), question);
  await wait(() => asked() === "answer: ");
  conversation.line(line);
  expect(printed()).toMatch(/Unknown command|Usage/);
  conversation.line("//etc/hosts");
  expect(await connection.next("answer_question")).toMatchObject({ requestId: "r", answers: { answer: "/etc/hosts" } });
});

test("exit ends the client while something is asked for, unless it is one of the options", async () => {
  const { connection, conversation, asked, wait } = await converse();
  connection.send(started(1, "theirs"), { ...permission(2), options: [{ optionId: "leave", name: "Exit", kind: "reject_once" }] });
  await wait(() => asked() === "answer [1-1]: ");
  conversation.line("exit");
  expect(await connection.next("answer_question")).toMatchObject({ requestId: "r", optionId: "leave" });
  connection.send({ ...permission(3), requestId: "s" });
  await wait(() => asked() === "answer [1-1]: ");
  conversation.line("exit");
  expect(await conversation.over).toBe(true);
});

test("on a pipe, a command is done while something is asked for, and the turn is waited for", async () => {
  const { connection, conversation, asked, wait } = await converse({}, { interactive: false });
  conversation.line("hello");
  const message = await connection.next("run_turn");
  connection.ack(message, { turnId: TURN_ID });
  connection.send(started(1, message["clientTurnId"]), permission(2));
  await wait(() => asked() === "answer [1-1]: ");
  for (const line of ["/files", "1", "and then"]) conversation.line(line);
  connection.ack(await connection.next("list_files"), {});
  expect(await connection.next("answer_question")).toMatchObject({ requestId: "r", optionId: "allow" });
  connection.send({ ...delta(3), type: "approval_resolved", requestId: "r", approved: true, userId: "u" }, completed(4));
  expect(await connection.next("run_turn")).toMatchObject({ text: "and then" });
});

test("a request that was open before is asked for, and the turn that it is of continues", async () => {
  const pendingRequests = [permission(2)] as unknown as StateSnapshot["pendingRequests"];
  const activeTurn = { turnId: TURN_ID, startedAt: 1, text: "So far" };
  const { connection, printed, asked, wait } = await converse({ lastSeq: 2, activeTurn, pendingRequests });
  expect(asked()).toBe("answer [1-1]: ");
  expect(printed()).toBe("A turn is running. Its output so far:\nSo far\n? Run it\n  1) Yes\n");
  connection.send({ ...delta(3), type: "turn_stopped", partialText: "", usage });
  await wait(() => asked() === "> ");
});

test("text of a turn that was joined in its middle continues in the same line", async () => {
  const activeTurn = { turnId: TURN_ID, startedAt: 1, text: "So far" };
  const { connection, printed, wait } = await converse({ lastSeq: 2, activeTurn });
  connection.send(delta(3, { text: ", so good" }));
  await wait(() => printed().endsWith("\nSo far, so good"));
});

test("Ctrl-C stops the running turn, twice in a row it ends the conversation; a line in between is no row", async () => {
  const { connection, conversation, printed, wait } = await converse();
  connection.send(started(1, "theirs"));
  await wait(() => printed() !== "");
  conversation.interrupt();
  connection.ack(await connection.next("stop_turn"), { turnId: TURN_ID });
  conversation.line("/help");
  conversation.interrupt();
  connection.ack(await connection.next("stop_turn"), { turnId: TURN_ID });
  conversation.interrupt();
  expect(await conversation.over).toBe(true);
});

test("a lost connection is told once, and so is its return", async () => {
  const { gateway, connection, printed, wait } = await converse();
  connection.drop();
  (await gateway.accept()).drop();
  (await gateway.accept()).drop();
  const back = await gateway.open();
  await back.admit();
  await wait(() => printed().includes("Reconnected."));
  expect(printed().match(/Connection lost/g)).toHaveLength(1);
});

test("nothing is printed once the conversation is over", async () => {
  const { connection, conversation, printed } = await converse();
  conversation.line("/quit");
  expect(await conversation.over).toBe(true);
  connection.send(started(1, "theirs"), delta(2));
  await new Promise((resolve) => setTimeout(resolve, 30));
  expect(printed()).toBe("");
});

test("a session that cannot be followed any more ends the conversation as a failure", async () => {
  const { gateway, connection, conversation, printed } = await converse();
  connection.drop();
  const back = await gateway.open();
  back.refuse(await back.next("join_session"), "FORBIDDEN");
  expect(await conversation.over).toBe(false);
  expect(printed()).toContain("Lost the session: rejected with FORBIDDEN (FORBIDDEN)");
});

test("joining a turn that waits for its model shows the wait", async () => {
  const retry = { reason: "overloaded", retryAt: Date.now() + 60_000 } as const;
  const { printed } = await converse({ activeTurn: { turnId: TURN_ID, startedAt: 1, text: "Once", retry } });
  expect(printed()).toMatch(/Once\nThe model is overloaded\. Retrying in \d.*\.\n/);
});

test("a stop returns the guidance that was typed here, if the agent has not taken it", async () => {
  const { connection, conversation, printed, asked, wait } = await converse();
  connection.send(started(1, "theirs"));
  await wait(() => asked() === null);
  for (const content of ["taken", "mine"]) {
    conversation.line(`/steer ${content}`);
    connection.ack(await connection.next("steer"), { turnId: TURN_ID });
  }
  const steered = ["taken", "mine", "theirs"].map((content, index) => ({ ...delta(index + 2), type: "steered", content, userId: "u" }));
  connection.send(...steered, { ...delta(5), type: "turn_stopped", partialText: "", usage, userId: "u", untakenGuidance: 2 });
  await wait(() => printed().includes("[field"));
  expect(printed()).toContain("[field: mine]");
});

test("the history ends with the work that has not ended", async () => {
  const activity = { pause: { reason: "signIn" }, background: [{ title: "npm test" }] };
  const { connection, conversation, printed, wait } = await converse({}, { activity });
  conversation.line("/history");
  const { ref } = await connection.next("get_history");
  connection.send({ type: "history", ref, sessionId: SESSION_ID, messages: [], nextBeforeSeq: null });
  await wait(() => printed().includes("sessions resume"));
  expect(printed()).toContain("In the background: npm test\nThe agent's sign-in has failed.");
});

test("the agent's commands are listed and passed on, and a mistyped one is not", async () => {
  const commands = [{ name: "tidy", description: "Tidy the diff" }];
  const { connection, conversation, printed } = await converse({ settings: { modes: null, options: [], commands } });
  for (const line of ["/help", "/tydi", "/tidy all"]) conversation.line(line);
  expect(await connection.next("run_turn")).toMatchObject({ text: "/tidy all" });
  expect(printed()).toMatch(/\/tidy +Tidy the diff\nUnknown command: \/tydi/);
});

test("a script ends with the result of its background work", async () => {
  const { connection, conversation, printed, wait } = await converse({}, { interactive: false });
  conversation.line("hello");
  conversation.end();
  const message = await connection.next("run_turn");
  connection.ack(message, { turnId: TURN_ID });
  connection.send(started(1, message["clientTurnId"]), {
    ...completed(2),
    background: [{ kind: "command", title: "Tests", startedAt: 1 }],
  });
  await wait(() => printed().includes("Tests"));
  await connection.roundTrip();
  const turnId = crypto.randomUUID();
  const failed = { ...delta(4), turnId, type: "turn_error", code: "AGENT_ERROR", message: "Crashed.", retryable: false };
  connection.send({ ...started(3, undefined), turnId, startedBy: "agent" }, failed);
  expect(await conversation.over).toBe(false);
  expect(printed()).toContain("Crashed.");
});
