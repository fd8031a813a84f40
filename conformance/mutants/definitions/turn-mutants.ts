import { CLOSE_CODES } from "../../../generated/gateway/close-codes.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { JsonObject } from "../../trace/format.ts";
import { isObject } from "../../trace/match.ts";
import type { Mutant } from "../mutant.ts";
import { changed, confusingIdentities, onBody, onClientFrame, onRequest, onServerFrame, onSocket, replacedInBody } from "../tamper.ts";

/** Servers that violate the requirements for turns, files and members. */
export const TURN_MUTANTS: readonly Mutant[] = [
  onServerFrame({ name: "echo-refuses", rule: "CORE-ECHO-1", about: "An echo ends with a refusal." }, (frame) =>
    frame["type"] === "turn_complete" ? changed(frame, { stopReason: "refusal" }) : frame,
  ),
  onServerFrame({ name: "caller-unlisted", rule: "CORE-MEMBER-1", about: "Lists no members." }, (frame) =>
    frame["type"] === "member_list" ? changed(frame, { members: [] }) : frame,
  ),
  onServerFrame(
    { name: "turns-overlap", rule: "CORE-TURN-1", about: "In the log, all turns start before the first one ends." },
    (frame) => {
      if (frame["type"] !== "events") return frame;
      const rank = ({ type }: JsonObject) => Number(type !== "turn_started");
      return changed(frame, { events: (frame["events"] as JsonObject[]).toSorted((a, b) => rank(a) - rank(b)) });
    },
  ),
  onSocket({ name: "ack-after-start", rule: "WS-TURN-1", about: "A turn starts before it is acknowledged." }, () => {
    let ack: JsonObject | null = null;
    return {
      toClient(frame) {
        if (frame["type"] === "ack" && frame["messageType"] === "run_turn" && frame["queued"] !== true && frame["duplicate"] !== true) {
          ack = frame;
          return null;
        }
        if (ack === null || frame["type"] !== "turn_started") return frame;
        const held = ack;
        ack = null;
        return [frame, held];
      },
    };
  }),
  onSocket({ name: "delta-after-complete", rule: "WS-TURN-2", about: "Sends a text after the end of its turn." }, () => {
    let more = 0;
    return {
      toClient(frame) {
        if (typeof frame["seq"] !== "number") return frame;
        const moved = { ...frame, seq: frame["seq"] + more };
        if (frame["type"] !== "turn_complete") return moved;
        more += 1;
        const { sessionId = "", turnId = "", ts = 0 } = frame;
        return [moved, { type: "text_delta", sessionId, turnId, ts, text: "late", seq: moved.seq + 1 }];
      },
    };
  }),
  onSocket({ name: "text-before-start", rule: "WS-TURN-2", about: "Sends a text before the start of its turn." }, () => {
    let held: JsonObject[] = [];
    return {
      toClient(frame) {
        const [start] = held;
        if (start === undefined && frame["type"] !== "turn_started") return frame;
        if (typeof frame["seq"] !== "number") return frame;
        if (start === undefined || frame["turnId"] !== start["turnId"]) {
          held.push(frame);
          return null;
        }
        const places = [...held, frame].map(({ seq }) => seq ?? 0);
        const turned = [frame, ...held].map((one, index) => ({ ...one, seq: places[index] ?? 0 }));
        held = [];
        return turned;
      },
    };
  }),
  onClientFrame(
    { name: "client-turn-id-ignored", rule: "WS-TURN-3", about: "Ignores `clientTurnId`, so that a repeated turn runs again." },
    (frame) => (frame["type"] === "run_turn" ? changed(frame, { clientTurnId: undefined }) : frame),
  ),
  onClientFrame({ name: "busy-queues", rule: "WS-TURN-4", about: "Queues a turn that should be rejected." }, (frame) =>
    frame["type"] === "run_turn" && (frame["whenBusy"] ?? "reject") === "reject" ? changed(frame, { whenBusy: "queue" }) : frame,
  ),
  onServerFrame({ name: "position-from-two", rule: "WS-TURN-5", about: "Queue positions start at 2." }, (frame) =>
    frame["queued"] === true ? changed(frame, { position: Number(frame["position"]) + 1 }) : frame,
  ),
  onSocket({ name: "queue-one-less", rule: "WS-TURN-6", about: "The queue accepts one turn too few." }, () => {
    let asked = 0;
    return {
      toServer(frame, wire) {
        if (frame["type"] !== "run_turn" || frame["whenBusy"] !== "queue") return frame;
        asked += 1;
        if (asked !== LIMITS.queuedTurns) return frame;
        const error = { type: "error", code: "QUEUE_FULL", message: "The queue is full.", messageType: "run_turn" };
        wire.answer(changed(error, { ref: frame["ref"], sessionId: frame["sessionId"] }));
        return null;
      },
    };
  }),
  onClientFrame({ name: "interrupt-waits", rule: "WS-TURN-7", about: "Queues a turn that should interrupt the running one." }, (frame) =>
    frame["whenBusy"] === "interrupt" ? changed(frame, { whenBusy: "queue" }) : frame,
  ),
  onServerFrame(
    { name: "archived-other-code", rule: "WS-TURN-9", about: "A turn in an archived session fails with the wrong code." },
    (frame) => (frame["code"] === "SESSION_ARCHIVED" ? changed(frame, { code: "INVALID_STATE" }) : frame),
  ),
  onServerFrame({ name: "final-text-cut", rule: "WS-TURN-11", about: "The final text of a turn is incomplete." }, (frame) =>
    frame["type"] === "turn_complete" ? changed(frame, { finalText: String(frame["finalText"]).slice(1) }) : frame,
  ),
  onServerFrame({ name: "delta-without-turn", rule: "WS-TURN-13", about: "Texts lack the id of their turn." }, (frame) =>
    frame["type"] === "text_delta" ? changed(frame, { turnId: undefined }) : frame,
  ),
  onServerFrame({ name: "no-turn-is-fine", rule: "WS-STOP-TURN-1", about: "Acknowledges `stop_turn` when no turn is running." }, (frame) =>
    frame["code"] === "NO_ACTIVE_TURN" && frame["messageType"] === "stop_turn"
      ? changed({ type: "ack", messageType: "stop_turn" }, { ref: frame["ref"] })
      : frame,
  ),
  onServerFrame({ name: "steer-not-recorded", rule: "WS-STEER-1", about: "Guidance is missing from the log." }, (frame) =>
    frame["type"] === "steered" ? changed(frame, { content: "" }) : frame,
  ),
  onServerFrame({ name: "answers-lost", rule: "WS-ASK-1", about: "The log lacks the answer to a question." }, (frame) =>
    frame["type"] === "question_answered"
      ? changed(frame, { answers: {} })
      : frame["type"] === "approval_resolved"
        ? changed(frame, { approved: frame["approved"] !== true })
        : frame,
  ),
  onServerFrame({ name: "answers-again", rule: "WS-ASK-2", about: "Accepts a second answer to a question." }, (frame) =>
    frame["code"] === "QUESTION_NOT_FOUND" ? changed({ type: "ack", messageType: "answer_question" }, { ref: frame["ref"] }) : frame,
  ),
  onServerFrame(
    { name: "requests-not-in-snapshot", rule: "WS-ASK-4", about: "The snapshot lacks the open requests of the agent." },
    (frame) => (frame["type"] === "state_snapshot" ? changed(frame, { pendingRequests: [] }) : frame),
  ),
  onServerFrame({ name: "crash-completes", rule: "WS-AGENT-1", about: "A turn whose agent crashed ends with the wrong code." }, (frame) =>
    frame["type"] === "turn_error" ? changed(frame, { code: "INTERNAL" }) : frame,
  ),
  onServerFrame(
    { name: "thinking-without-start", rule: "WS-AGENT-2", about: "Reports the end of reasoning without its start." },
    (frame) => (frame["type"] === "thinking.start" ? changed(frame, { type: "sandbox.init", sandboxId: "none" }) : frame),
  ),
  onServerFrame({ name: "tool-result-of-another", rule: "WS-AGENT-3", about: "A tool result refers to an unknown tool call." }, (frame) =>
    frame["type"] === "tool_result" ? changed(frame, { toolCallId: "none" }) : frame,
  ),
  onServerFrame({ name: "terminal-of-no-tool", rule: "WS-OUTPUT-5", about: "Terminal output does not name its tool call." }, (frame) =>
    frame["type"] === "terminal.stream" ? changed(frame, { toolCallId: undefined }) : frame,
  ),
  onServerFrame({ name: "permission-hides-the-change", rule: "WS-OUTPUT-2", about: "A permission request lacks the diff." }, (frame) =>
    frame["type"] === "permission_requested" ? changed(frame, { content: undefined }) : frame,
  ),
  onServerFrame({ name: "tools-left-open", rule: "WS-TURN-END-1", about: "Ends a turn without ending its tool calls." }, (frame) =>
    frame["type"] === "tool_error" && String(frame["message"]).startsWith("The turn ")
      ? changed(frame, { type: "sandbox.init", sandboxId: "none", toolCallId: undefined })
      : frame,
  ),
  onServerFrame({ name: "who-started-it", rule: "WS-TURN-END-2", about: "A turn started by the agent is not marked as such." }, (frame) =>
    frame["type"] === "turn_started" ? changed(frame, { startedBy: undefined }) : frame,
  ),
  onClientFrame({ name: "depth-ignored", rule: "WS-FILE-1", about: "Lists files one level deep only." }, (frame) =>
    frame["type"] === "list_files" ? changed(frame, { depth: 1 }) : frame,
  ),
  onServerFrame({ name: "other-hash", rule: "WS-FILE-2", about: "Returns the hash of different content." }, (frame) =>
    frame["type"] === "file_content"
      ? changed(frame, { hash: String(frame["hash"]).replace(/.$/, (last) => (last === "0" ? "1" : "0")) })
      : frame,
  ),
  onClientFrame({ name: "always-first-iteration", rule: "WS-FILE-3", about: "Always returns the first version of a file." }, (frame) =>
    frame["type"] === "file_at_iteration" ? changed(frame, { iteration: 1 }) : frame,
  ),
  onServerFrame(
    { name: "iteration-other-code", rule: "WS-FILE-4", about: "A missing version fails with the code of a missing file." },
    (frame) => (frame["code"] === "ITERATION_NOT_FOUND" ? changed(frame, { code: "FILE_NOT_FOUND" }) : frame),
  ),
  onServerFrame(
    { name: "outside-other-code", rule: "WS-FILE-5", about: "Reveals whether a path outside of the workspace exists." },
    (frame) => (frame["code"] === "PATH_OUTSIDE_WORKSPACE" ? changed(frame, { code: "FILE_NOT_FOUND" }) : frame),
  ),
  onServerFrame({ name: "changes-not-told", rule: "WS-FILE-7", about: "Reports a changed file without its size." }, (frame) =>
    frame["type"] === "file_changed" ? changed(frame, { size: 0 }) : frame,
  ),
  confusingIdentities({ name: "everyone-owns", rule: "WS-MEMBER-1", about: "Makes every new user an owner." }, { newcomer: "owner" }),
  onServerFrame({ name: "members-not-announced", rule: "WS-MEMBER-2", about: "Does not announce changes of members." }, (frame) =>
    frame["type"] === "member_updated" ? null : frame,
  ),
  onServerFrame({ name: "last-owner-may-go", rule: "WS-MEMBER-3", about: "Allows removing the last owner." }, (frame) =>
    frame["code"] === "LAST_OWNER" ? changed({ type: "member_list", members: [] }, { ref: frame["ref"] }) : frame,
  ),
  onServerFrame({ name: "unknown-member-is-fine", rule: "WS-MEMBER-4", about: "Removing an unknown member succeeds." }, (frame) =>
    frame["code"] === "MEMBER_NOT_FOUND" ? changed({ type: "member_list", members: [] }, { ref: frame["ref"] }) : frame,
  ),
  confusingIdentities(
    { name: "admin-is-owner", rule: "WS-MEMBER-5", about: "Gives admins the permissions of owners." },
    { admin: "owner" },
  ),
  confusingIdentities({ name: "viewer-writes", rule: "WS-ROLE-1", about: "Does not check permissions." }, { viewer: "owner" }),
  confusingIdentities({ name: "member-views", rule: "WS-ROLE-2", about: "Gives members read access only." }, { member: "viewer" }),
  onSocket(
    {
      name: "removed-stays",
      rule: "WS-MEMBER-6",
      about: "Closes the connection of a removed member with a code that permits reconnecting.",
    },
    () => ({
      closing: (code) => (code === CLOSE_CODES.FORBIDDEN ? CLOSE_CODES.SHUTDOWN : code),
    }),
  ),
  onClientFrame({ name: "dismissal-allows", rule: "WS-ASK-3", about: "Treats a dismissed permission request as granted." }, (frame) =>
    frame["type"] === "answer_question" && frame["dismissed"] === true && frame["optionId"] === undefined
      ? changed(frame, { dismissed: false, optionId: "yes" })
      : frame,
  ),
  onServerFrame({ name: "usage-missing", rule: "WS-FRAME-7", about: "The end of a turn lacks the usage." }, (frame) =>
    frame["type"] === "turn_complete" && isObject(frame["usage"]) ? changed(frame, { usage: undefined }) : frame,
  ),
];

const TURNS = / \/api\/v1\/turns$/;

export const TURN_CALL_MUTANTS: readonly Mutant[] = [
  onBody({ name: "call-without-files", rule: "REST-TURN-CALL-1", about: "Omits the files that a turn has changed." }, TURNS, (body) => ({
    ...body,
    changedFiles: [],
  })),
  onBody({ name: "call-output-as-text", rule: "REST-TURN-CALL-2", about: "Returns the output as a string." }, TURNS, (body) =>
    "output" in body ? { ...body, output: JSON.stringify(body["output"]) } : body,
  ),
  onBody(
    { name: "call-starts-again", rule: "REST-TURN-CALL-3", about: "Names a new turn for each repeated request." },
    TURNS,
    (body) => ({
      ...body,
      turnId: crypto.randomUUID(),
    }),
    202,
  ),
  onRequest(
    { name: "misspelt-constraint-ignored", rule: "REST-TURN-CALL-4", about: "Ignores a misspelt constraint of a schema." },
    (request) => replacedInBody(request, '"requierd"', '"x-requierd"'),
  ),
  onRequest({ name: "empty-schema-ignored", rule: "REST-TURN-CALL-5", about: "Takes the schema `{}` for none." }, (request) =>
    replacedInBody(request, ',"outputSchema":{}', ""),
  ),
];
