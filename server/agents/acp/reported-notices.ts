import type { AgentEvent } from "../runtime/agent-runtime.ts";
import { type Fields, fieldsAt, textField } from "./json-fields.ts";

export type Notice = Extract<AgentEvent, { type: "agent.notice" }>;

/** Reads a `notice` update. Returns undefined for other updates. Pure. */
export function noticeIn(update: Fields): Notice | undefined {
  const { sessionUpdate, severity } = update;
  const title = textField(update, "title");
  if (sessionUpdate !== "notice" || title === undefined) return undefined;
  return notice(severity === "warning" || severity === "error" ? severity : "info", title, textField(update, "description"));
}

/** Reads a failed request to the model from `_meta` of an update, in the form of Codex. Pure. */
export function failureNoticeIn(update: Fields): Notice | undefined {
  const error = fieldsAt(update, "_meta", "codex", "error");
  const message = textField(error, "message");
  if (message === undefined) return undefined;
  return notice(error["willRetry"] === true ? "warning" : "error", message, textField(error, "additionalDetails"));
}

/**
 * Reads the state of a subscription's usage limit from `_meta` of an update, in the form of Claude Code. Returns undefined unless the
 * limit is near or reached. Pure.
 */
export function usageLimitNoticeIn(update: Fields): Notice | undefined {
  const limit = fieldsAt(update, "_meta", "_claude/rateLimit");
  const { status, resetsAt } = limit;
  if (status !== "allowed_warning" && status !== "rejected") return undefined;
  const kind = textField(limit, "rateLimitType")?.replaceAll("_", " ");
  const state = status === "rejected" ? "is reached" : "is nearly reached";
  const reset = typeof resetsAt === "number" ? new Date(resetsAt * 1000).toJSON() : null;
  const description = reset === null ? undefined : `It resets at ${reset.slice(0, 16).replace("T", " ")} UTC.`;
  return notice("warning", `The agent's usage limit${kind === undefined ? "" : ` (${kind})`} ${state}.`, description);
}

function notice(severity: Notice["severity"], title: string, description: string | undefined): Notice {
  return { type: "agent.notice", severity, title, ...(description === undefined ? {} : { description }) };
}
