import type { Check } from "../../runner/check.ts";
import { verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { ENDS } from "../gateway/session-steps.ts";
import { type CoreClient, coreCheck, PROMPT, runningTurnCheck } from "./core-client.ts";

const ACCEPTED = { type: "ack", turnId: { $is: "uuid" } };

/** Checks of turns. An echo can end at any time, so the log decides whether a server may respond as for an idle session. */
export const TURN_CHECKS: readonly Check[] = [
  coreCheck(
    "turns/echo",
    "A turn activates its session, and is acknowledged, started, streamed and completed.",
    ["CORE-ECHO-1", "WS-TURN-1", "WS-TURN-2", "WS-TURN-10", "WS-TURN-11", "WS-TURN-13", "WS-STATE-1", "WS-LOG-1", "WS-FRAME-7"],
    async (client) => {
      const sessionId = await client.enter();
      const { started } = await client.turn(sessionId);
      verifyMatch({ userId: (await client.identity())["userId"] ?? null }, started, "WS-TURN-2");
      const move = await client.find({ type: "session_state", sessionId }, "WS-TURN-10");
      verifyMatch({ previous: "inactive", status: "activating" }, move, "WS-TURN-10");
      await client.turn(sessionId, "Again");
    },
  ),
  coreCheck("turns/repeated", "A turn that is sent again starts nothing, except in another session.", ["WS-TURN-3"], async (client) => {
    const sessionId = await client.enter();
    const key = { clientTurnId: "mine" };
    const turnId = await client.start(sessionId, PROMPT, key);
    const repeat = () =>
      client.ask({ type: "run_turn", sessionId, text: PROMPT, ...key }, { type: "ack", turnId, duplicate: true }, "WS-TURN-3");
    await repeat();
    await client.end(turnId);
    await repeat();
    await client.turn(await client.enter(), "Elsewhere", key);
    const starts = (await client.log(sessionId)).filter(({ type }) => type === "turn_started");
    verify(starts.length === 1, "WS-TURN-3", "A repeated turn has started again.", starts);
    verifyMatch(key, starts[0], "WS-FRAME-7");
  }),
  coreCheck(
    "turns/idle",
    "Before and after a turn, there is nothing to stop, to steer or to answer.",
    ["WS-STOP-TURN-1", "WS-STEER-1", "WS-ASK-2"],
    async (client) => {
      const sessionId = await client.enter();
      for (const isAfter of [false, true]) {
        if (isAfter) await client.turn(sessionId, "Hello");
        await client.fails({ type: "stop_turn", sessionId }, "NO_ACTIVE_TURN", "WS-STOP-TURN-1");
        await client.fails({ type: "steer", sessionId, content: "Be brief" }, "NO_ACTIVE_TURN", "WS-STEER-1");
        await client.fails({ type: "answer_question", sessionId, requestId: "none", dismissed: true }, "QUESTION_NOT_FOUND", "WS-ASK-2");
      }
    },
  ),
  runningTurnCheck("turns/stop", "A stopped turn ends with its text so far, and the next one runs.", ["WS-STOP-TURN-1"], async (client) => {
    let hasStopped = false;
    for (const after of ["turn_started", "text_delta"]) {
      const sessionId = await client.enter();
      const { isAccepted, end } = await duringTurn(client, sessionId, { type: "stop_turn" }, "WS-STOP-TURN-1", after);
      verifyMatch({ type: isAccepted ? "turn_stopped" : "turn_complete" }, end, "WS-STOP-TURN-1");
      await client.turn(sessionId);
      hasStopped ||= isAccepted;
    }
    return hasStopped;
  }),
  runningTurnCheck("turns/steer", "Guidance is recorded in the running turn.", ["WS-STEER-1"], async (client) => {
    const sessionId = await client.enter();
    const content = "Be brief";
    const { isAccepted, end } = await duringTurn(client, sessionId, { type: "steer", content }, "WS-STEER-1");
    const steered = client.events(sessionId).filter(({ type }) => type === "steered");
    verifyMatch({ steered: isAccepted ? [{ content, turnId: String(end["turnId"]) }] : [] }, { steered }, "WS-STEER-1");
    return isAccepted;
  }),
  runningTurnCheck("turns/busy", "A turn is rejected while another one runs.", ["WS-TURN-4", "CORE-TURN-1"], async (client) => {
    const sessionId = await client.enter();
    const turns = [await client.start(sessionId)];
    const either = { $oneOf: [{ type: "error", code: "TURN_IN_PROGRESS" }, ACCEPTED] };
    const { turnId } = await client.ask({ type: "run_turn", sessionId, text: "Second" }, either, "WS-TURN-4");
    if (typeof turnId === "string") {
      await verifyEnded(client, sessionId, 1, "WS-TURN-4", "A second turn was accepted");
      turns.push(turnId);
    }
    await verifySequence(client, sessionId, turns, "WS-TURN-4");
    return turnId === undefined;
  }),
  runningTurnCheck("turns/queue", "Queued turns run in the order of their acceptance.", ["WS-TURN-5", "CORE-TURN-1"], async (client) => {
    const sessionId = await client.enter();
    const turns: string[] = [];
    for (const text of [PROMPT, "Second", "Third"]) {
      const ack = await client.ask({ type: "run_turn", sessionId, text, whenBusy: "queue" }, ACCEPTED, "WS-TURN-5");
      if (ack["queued"]) verifyMatch({ position: { $min: 1, $max: Math.max(turns.length, 1) } }, ack, "WS-TURN-5");
      const ended = turns.length - (ack["queued"] ? Number(ack["position"]) : 0);
      if (ended > 0) await verifyEnded(client, sessionId, ended, "WS-TURN-5", `Turn ${turns.length + 1} got ${JSON.stringify(ack)}`);
      turns.push(String(ack["turnId"]));
    }
    await verifySequence(client, sessionId, turns, "WS-TURN-5");
    return client.connection.frames.some(({ queued }) => queued === true);
  }),
  runningTurnCheck("turns/interrupt", "A turn that interrupts stops the running one.", ["WS-TURN-7"], async (client) => {
    const sessionId = await client.enter();
    const first = await client.start(sessionId);
    await client.find({ type: "turn_started", turnId: first }, "WS-TURN-2");
    const ack = await client.ask({ type: "run_turn", sessionId, text: "Second", whenBusy: "interrupt" }, ACCEPTED, "WS-TURN-7");
    const known = (await client.log(sessionId)).length;
    const end = await client.end(first);
    const hasContinued = client.events(sessionId).some(({ type, turnId }, at) => at >= known && type === "text_delta" && turnId === first);
    verify(end["type"] === "turn_stopped" || !hasContinued, "WS-TURN-7", "The interrupted turn continued to its end.", end);
    verifyMatch({ type: "turn_complete", finalText: "Second" }, await client.end(String(ack["turnId"]), "WS-TURN-7"), "WS-TURN-7");
    return end["type"] === "turn_stopped";
  }),
];

/** Runs the first turn of a session, and sends a message after an event of it. Returns the end of the turn. */
async function duringTurn(
  client: CoreClient,
  sessionId: string,
  message: JsonObject,
  rule: string,
  after = "turn_started",
): Promise<{ isAccepted: boolean; end: JsonObject }> {
  const turnId = await client.start(sessionId);
  await client.find({ type: after, turnId }, "WS-TURN-2");
  const reply = await client.ask({ ...message, sessionId }, { $oneOf: [{ type: "ack" }, { type: "error", code: "NO_ACTIVE_TURN" }] }, rule);
  const isAccepted = reply["type"] === "ack";
  if (!isAccepted) await verifyEnded(client, sessionId, 1, rule, `\`${message["type"]}\` failed with NO_ACTIVE_TURN`);
  return { isAccepted, end: await client.end(turnId, rule) };
}

/** Checks that a number of turns has ended, as a reply of the server implies. */
async function verifyEnded(client: CoreClient, sessionId: string, count: number, rule: string, reply: string): Promise<void> {
  const types = (await client.log(sessionId)).map(({ type }) => String(type));
  const ended = types.filter((type) => ENDS.includes(type)).length;
  verify(ended >= count, rule, `${reply}, but \`get_events\` then shows that turn ${ended + 1} has not ended.`, types);
}

/** Checks that exactly these turns complete, one after the other. */
async function verifySequence(client: CoreClient, sessionId: string, turns: readonly string[], rule: string): Promise<void> {
  for (const turnId of turns) verifyMatch({ type: "turn_complete" }, await client.end(turnId, rule), rule);
  const log = await client.log(sessionId);
  const turnsOf = (...types: string[]) => log.filter(({ type }) => types.includes(String(type))).map(({ turnId }) => turnId);
  verifyEqual(turnsOf("turn_started"), turns, rule, "The started turns differ from the accepted ones, or from their order.");
  const pairs = turns.flatMap((id) => [id, id]);
  verifyEqual(turnsOf("turn_started", ...ENDS), pairs, "CORE-TURN-1", "The starts and ends of turns do not alternate.");
}
