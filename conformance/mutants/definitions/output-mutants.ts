import type { JsonObject } from "../../trace/format.ts";
import { isObject } from "../../trace/match.ts";
import type { FrameHandlers, Mutant } from "../mutant.ts";
import { changed, onServerFrame, onSocket } from "../tamper.ts";

/** Delays events, from each `first` one to the next `last` one, and sends the last one before the others. `seq` stays in order. */
function lastBefore(first: string, last: string): FrameHandlers {
  let held: JsonObject[] = [];
  return {
    toClient(frame) {
      if (frame["seq"] === undefined || (held.length === 0 && frame["type"] !== first)) return frame;
      const places = [...held, frame].map(({ seq }) => seq);
      if (frame["type"] !== last) {
        held.push(frame);
        return null;
      }
      const moved = [frame, ...held].map((one, index) => changed(one, { seq: places[index] }));
      held = [];
      return moved;
    },
  };
}

/** Sends each event of a type 20 times, and renumbers the events. */
function repeating(type: string): FrameHandlers {
  let added = 0;
  return {
    toClient(frame) {
      if (frame["seq"] === undefined) return frame;
      const [first, length] = [Number(frame["seq"]) + added, frame["type"] === type ? 20 : 1];
      added += length - 1;
      return Array.from({ length }, (_, index) => changed(frame, { seq: first + index }));
    },
  };
}

/** Servers that violate the requirements for the output of agents, and for a turn that follows a stopped one. */
export const OUTPUT_MUTANTS: readonly Mutant[] = [
  onSocket({ name: "tool-updates-late", rule: "WS-OUTPUT-1", about: "Reports what a tool shows only after its end." }, () =>
    lastBefore("tool_call_update", "tool_result"),
  ),
  onServerFrame({ name: "media-described-only", rule: "WS-OUTPUT-3", about: "Sends the description of an image without it." }, (frame) =>
    frame["type"] === "text_delta" ? changed(frame, { media: undefined }) : frame,
  ),
  onServerFrame({ name: "media-url-broken", rule: "WS-OUTPUT-3", about: "The `url` of a large image leads nowhere." }, (frame) =>
    isObject(frame["media"]) && typeof frame["media"]["url"] === "string"
      ? changed(frame, { media: { ...frame["media"], url: frame["media"]["url"].replace(/[^/]+$/, "0".repeat(64)) } })
      : frame,
  ),
  onServerFrame({ name: "messages-joined", rule: "WS-OUTPUT-4", about: "Two messages of an agent run together." }, (frame) => {
    if (frame["type"] === "text_delta") return changed(frame, { text: String(frame["text"]).replace(/^\n\n/, "") });
    return frame["type"] === "turn_complete" ? changed(frame, { finalText: String(frame["finalText"]).replaceAll("\n\n", "") }) : frame;
  }),
  onServerFrame(
    { name: "conversation-of-former-agent", rule: "WS-CONVERSATION-1", about: "A new conversation names the former agent." },
    (frame) =>
      frame["type"] === "conversation.started" ? changed(frame, { agentType: frame["previousAgentType"] ?? frame["agentType"] }) : frame,
  ),
  onServerFrame({ name: "wait-concealed", rule: "WS-WAITING-1", about: "A turn does not report that it waits for an agent." }, (frame) =>
    frame["type"] === "agent.starting" ? changed(frame, { isWaiting: undefined }) : frame,
  ),
  onServerFrame({ name: "plan-forgotten", rule: "WS-PLAN-1", about: "A snapshot lacks the plan." }, (frame) =>
    frame["type"] === "state_snapshot" ? changed(frame, { plan: undefined }) : frame,
  ),
  onSocket({ name: "terminal-redraws-unpaced", rule: "WS-REDRAW-1", about: "Sends an event for each redraw of a line." }, () =>
    repeating("terminal.stream"),
  ),
  onSocket({ name: "tool-redraws-unpaced", rule: "WS-REDRAW-2", about: "Sends an event for each content of a tool call." }, () =>
    repeating("tool_call_update"),
  ),
  onSocket({ name: "stopping-is-busy", rule: "WS-TURN-END-3", about: "Rejects a turn until the stopped one has ended." }, () => {
    let isStopping = false;
    return {
      toServer(frame, wire) {
        if (frame["type"] === "stop_turn") isStopping = true;
        if (!isStopping || frame["type"] !== "run_turn") return frame;
        const error = { type: "error", code: "TURN_IN_PROGRESS", message: "A turn is running.", messageType: "run_turn" };
        wire.answer(changed(error, { ref: frame["ref"], sessionId: frame["sessionId"] }));
        return null;
      },
      toClient(frame) {
        if (frame["type"] === "turn_stopped") isStopping = false;
        return frame;
      },
    };
  }),
  onSocket({ name: "next-turn-too-early", rule: "WS-TURN-END-3", about: "Starts the next turn before the stopped one has ended." }, () =>
    lastBefore("turn_stopped", "turn_started"),
  ),
];
