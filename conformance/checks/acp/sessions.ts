import type { Check } from "../../runner/check.ts";
import { type Connection, callForResult, rpcErrorCode, verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import type { Json, JsonObject } from "../../trace/format.ts";
import { newSession, openAcp, textPrompt } from "./clients.ts";

const SESSIONS = 55;
const TURNS = 8;

/** Returns the received updates of a session, without the fields specific to a connection. */
function receivedUpdates(connection: Connection, sessionId: string): Json[] {
  return connection.frames.flatMap(({ method, params }) => {
    if (method !== "session/update") return [];
    const { sessionId: id, update } = params as { sessionId: string; update: JsonObject };
    const isOwn = ["user_message_chunk", "session_info_update", "available_commands_update"].includes(String(update["sessionUpdate"]));
    return id === sessionId && !isOwn ? [update] : [];
  });
}

/** Checks of sessions over many steps. */
export const SESSION_CHECKS: Check[] = [
  {
    id: "acp/sessions/replay-as-live",
    covers: ["ACP-SESSION-2", "ACP-PROMPT-1", "ACP-SCHEMA-1"],
    about: "Loading a session replays exactly the live updates; resuming from a cursor replays exactly the rest.",
    needs: {},
    async run(context) {
      const rule = "ACP-SESSION-2";
      const live = await openAcp(context, rule);
      const sessionId = await newSession(live, "scripted", rule);
      for (let turn = 0; turn < TURNS; turn += 1) {
        const prompt = textPrompt(`think t${turn}\nsay one ${turn}\ntool search\nplan a, b\nfail thing\nwords 1 x y z`);
        verifyMatch(
          { stopReason: "end_turn" },
          await callForResult(live, "session/prompt", { sessionId, prompt }, "ACP-PROMPT-1"),
          "ACP-PROMPT-1",
        );
      }
      const all = receivedUpdates(live, sessionId);
      const opening = { sessionId, cwd: "/x", mcpServers: [] };
      const second = await openAcp(context, rule);
      const { _meta } = await callForResult(second, "session/load", opening, rule);
      verifyEqual(receivedUpdates(second, sessionId), all, rule, "The replay differs from the live updates.");
      const { epoch = null } = _meta as JsonObject;
      const cursors = all.flatMap((update) => ((update as JsonObject)["_meta"] as JsonObject | undefined)?.["seq"] ?? []);
      for (const cursor of [cursors[0], cursors[Math.floor(cursors.length / 2)], cursors.at(-1)]) {
        const connection = await openAcp(context, rule);
        await callForResult(connection, "session/resume", { ...opening, _meta: { afterSeq: Number(cursor), epoch } }, rule);
        const rest = receivedUpdates(connection, sessionId);
        const seqs = rest.flatMap((update) => ((update as JsonObject)["_meta"] as JsonObject | undefined)?.["seq"] ?? []);
        verifyEqual(
          seqs,
          cursors.filter((one) => Number(one) > Number(cursor)),
          rule,
          `The replay after ${String(cursor)} differs.`,
        );
      }
    },
  },
  {
    id: "acp/sessions/pages",
    covers: ["ACP-SESSION-3"],
    about: "The pages of session/list contain each session of the tenant exactly once.",
    needs: {},
    async run(context) {
      const rule = "ACP-SESSION-3";
      const made: string[] = [];
      const connection = await openAcp(context, rule);
      for (let count = 0; count < SESSIONS; count += 1) {
        const { body } = await context.request({
          method: "POST",
          path: "/api/v1/sessions",
          body: { agentType: "echo", name: `S${count}` },
        });
        made.push(String((body as JsonObject)["id"]));
      }
      const listed: string[] = [];
      for (let cursor: Json = null; ;) {
        const page: JsonObject = await callForResult(connection, "session/list", cursor === null ? {} : { cursor }, rule);
        listed.push(...(page["sessions"] as { sessionId: string }[]).map(({ sessionId }) => sessionId));
        if (page["nextCursor"] === undefined || page["nextCursor"] === null) break;
        cursor = page["nextCursor"];
      }
      verifyEqual(listed.toSorted(), made.toSorted(), rule, "The pages do not contain each session exactly once.");
    },
  },
  {
    id: "acp/turns/one-at-a-time",
    covers: ["ACP-PROMPT-1"],
    about: "Of several concurrent prompts one runs; the others fail with TURN_IN_PROGRESS.",
    needs: {},
    async run(context) {
      const rule = "ACP-PROMPT-1";
      const first = await openAcp(context, rule);
      const sessionId = await newSession(first, "scripted", rule);
      const others = await Promise.all(Array.from({ length: 4 }, () => openAcp(context, rule)));
      for (const connection of others) await callForResult(connection, "session/resume", { sessionId, cwd: "/x", mcpServers: [] }, rule);
      const connections = [first, ...others];
      for (const connection of connections)
        connection.send({
          jsonrpc: "2.0",
          id: "turn",
          method: "session/prompt",
          params: { sessionId, prompt: textPrompt("say mine\nwait") },
        });
      const chunk = { method: "session/update", params: { update: { sessionUpdate: "agent_message_chunk" } } };
      await Promise.all(connections.map((connection) => connection.until(chunk, rule)));
      for (const connection of connections) connection.send({ jsonrpc: "2.0", method: "session/cancel", params: { sessionId } });
      const answers = await Promise.all(
        connections.map(async (connection) => connection.frames.find(({ id }) => id === "turn") ?? connection.until({ id: "turn" }, rule)),
      );
      const codes = answers.map(rpcErrorCode);
      verifyEqual(codes.filter((code) => code === null).length, 1, rule, "Wrong number of prompts that ran.");
      verify(
        codes.every((code) => code === null || code === "TURN_IN_PROGRESS"),
        rule,
        "A prompt failed with the wrong code.",
        codes,
      );
      const winner = answers.find((answer) => rpcErrorCode(answer) === null);
      verifyMatch({ result: { stopReason: "cancelled" } }, winner, "ACP-PROMPT-1");
    },
  },
];
