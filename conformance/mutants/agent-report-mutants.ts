import type { Mutant } from "./mutant.ts";
import { changed, onServerFrame } from "./tamper.ts";

/** Servers that violate the requirements for the reports of agents. */
export const AGENT_REPORT_MUTANTS: readonly Mutant[] = [
  onServerFrame({ name: "subagent-unmarked", rule: "WS-REPORT-1", about: "Omits which sub-agent makes a tool call." }, (frame) =>
    frame["type"] === "tool_call_start" ? changed(frame, { parentToolCallId: undefined }) : frame,
  ),
  onServerFrame({ name: "context-size-forgotten", rule: "WS-REPORT-2", about: "Omits the size of the context from snapshots." }, (frame) =>
    frame["type"] === "state_snapshot" ? changed(frame, { context: undefined }) : frame,
  ),
  onServerFrame({ name: "notice-played-down", rule: "WS-REPORT-3", about: "Reports the warnings of an agent as information." }, (frame) =>
    frame["type"] === "agent.notice" ? changed(frame, { severity: "info" }) : frame,
  ),
  onServerFrame({ name: "notice-forged", rule: "WS-REPORT-5", about: "Passes the code of an agent's notice on." }, (frame) =>
    frame["type"] === "agent.notice" ? changed(frame, { code: "HOST_NOT_PERMITTED" }) : frame,
  ),
  onServerFrame({ name: "title-ignored", rule: "WS-REPORT-4", about: "Does not announce the title that an agent reports." }, (frame) =>
    frame["type"] === "session_activity" && JSON.stringify(frame).includes('"Login repair"') ? null : frame,
  ),
];
