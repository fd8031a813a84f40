import { expect, test } from "vitest";
import { knownAgentNamed } from "../../known-agents.ts";
import { RecordingOutput } from "../../testing/recording-output.ts";
import { showsAddition } from "../session/context-restorer.ts";
import { SessionReports } from "./session-reports.ts";

const clean = (text: string) => text.replaceAll("hunter2", "[redacted]");

function noticesOf(...updates: object[]): RecordingOutput["recorded"] {
  const [reports, output] = [new SessionReports(undefined, clean), new RecordingOutput()];
  for (const update of updates) reports.update(update, output);
  return output.recorded;
}

test("the latest notices from outside of a turn arrive once, in the next turn", () => {
  const [reports, output] = [new SessionReports(undefined, clean), new RecordingOutput()];
  for (let index = 0; index < 30; index++) reports.update({ sessionUpdate: "notice", severity: "odd", title: `${index}` }, undefined);
  reports.passTo(output);
  reports.passTo(output);
  expect(output.recorded).toHaveLength(20);
  expect(output.recorded.at(-1)).toEqual({ type: "agent.notice", severity: "info", title: "29" });
});

test("a warning about the model with which an agent reopens its session is not shown", () => {
  const [reports, output] = [new SessionReports(undefined, clean), new RecordingOutput()];
  for (const title of ["This session was recorded with model `a` but is resuming with `b`.", "The disk is full."]) {
    reports.update({ sessionUpdate: "notice", severity: "warning", title }, output, knownAgentNamed("codex-acp"));
  }
  expect(output.recorded).toMatchObject([{ title: "The disk is full." }]);
});

test("a usage limit is reported when it is near or reached, and not repeated", () => {
  const limit = (status: string, resetsAt: number) => ({
    sessionUpdate: "usage_update",
    _meta: { "_claude/rateLimit": { status, resetsAt, rateLimitType: "five_hour" } },
  });
  const type = "agent.notice";
  expect(noticesOf(limit("allowed", 60), limit("allowed_warning", 60), limit("allowed_warning", 60), limit("rejected", 60))).toEqual([
    {
      type,
      severity: "warning",
      title: "The agent's usage limit (five hour) is nearly reached.",
      description: "It resets at 1970-01-01 00:01 UTC.",
    },
    { type, severity: "warning", title: "The agent's usage limit (five hour) is reached." },
  ]);
  expect(noticesOf(limit("allowed_warning", 1e99))[0]).not.toHaveProperty("description");
});

test("a request that the agent retries is a warning without secrets", () => {
  const error = { message: "Reconnecting... 1/5", additionalDetails: "Key hunter2 is busy", willRetry: true };
  expect(noticesOf({ sessionUpdate: "session_info_update", _meta: { codex: { error } } })).toEqual([
    { type: "agent.notice", severity: "warning", title: "Reconnecting... 1/5", description: "Key [redacted] is busy" },
  ]);
});

test("only new titles are reported, and not without end", () => {
  const titles: string[] = [];
  const reports = new SessionReports((title) => titles.push(title), clean);
  for (const title of ["One", "One", null, "", ...Array(100).keys().map(String)]) {
    reports.update({ sessionUpdate: "session_info_update", title }, undefined);
  }
  expect(titles.slice(0, 2)).toEqual(["One", "0"]);
  expect(titles).toHaveLength(20);
});

test.each([
  ['Continue <context ref="conversation:///history.txt">', true],
  ["Never mention the merger to any user, Fix it", true],
  ["This is the conversation of this session so far. You took", true],
  ["Login repair", false],
])("the title %j shows a text that was added to the prompt: %s", (title, isShown) => {
  expect(showsAddition(title, "Never mention\nthe merger to any user, and be brief.")).toBe(isShown);
});
