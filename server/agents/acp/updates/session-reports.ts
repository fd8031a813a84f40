import { isDeepStrictEqual } from "node:util";
import { truncate } from "../../../core/security/error-message.ts";
import { type Fields, fieldsAt, isRecord, textField } from "../../../core/util/objects.ts";
import type { KnownAgent } from "../../known-agents.ts";
import type { AgentContext, AgentEvent, TurnOutput } from "../../runtime/agent-runtime.ts";
import { withPlainReason } from "../../runtime/provider-reason.ts";

/** Maximum number of notices that wait for a turn. The oldest ones are discarded. */
const MAX_WAITING_NOTICES = 20;
/** Maximum number of titles of one process, because each one is recorded in the audit log. */
const MAX_TITLES = 20;
/** Maximum lengths of titles and descriptions, in code points. */
const MAX_TITLE_LENGTH = 1000;
const MAX_DESCRIPTION_LENGTH = 10_000;

type Output = Pick<TurnOutput, "emit">;

/** Handles the titles and notices of an agent, which it may also report outside of turns. */
export class SessionReports {
  readonly #titleChanged: AgentContext["titleChanged"];
  readonly #clean: (text: string) => string;
  #waiting: Notice[] = [];
  #usageLimit: Notice | undefined;
  #title: string | undefined;
  #titles = 0;

  /** @param clean removes secrets, which the errors of a provider may repeat */
  constructor(titleChanged: AgentContext["titleChanged"], clean: (text: string) => string) {
    this.#clean = clean;
    this.#titleChanged = titleChanged;
  }

  /**
   * Handles the `update` of a `session/update`.
   *
   * @param output of the running turn; undefined if there is none
   */
  update(update: unknown, output: Output | undefined, { resumedModelNotice }: Pick<KnownAgent, "resumedModelNotice"> = {}): void {
    if (!isRecord(update)) return;
    if (update["sessionUpdate"] === "session_info_update") this.#setTitle(textField(update, "title"));
    const found = noticeIn(update) ?? failureNoticeIn(update) ?? this.#ifNew(usageLimitNoticeIn(update));
    if (found === undefined || (resumedModelNotice !== undefined && found.title.includes(resumedModelNotice))) return;
    const notice = { ...found, title: this.#shown(found.title, MAX_TITLE_LENGTH) };
    if (found.description !== undefined) notice.description = this.#shown(found.description, MAX_DESCRIPTION_LENGTH);
    if (output === undefined) this.#waiting = [...this.#waiting, notice].slice(-MAX_WAITING_NOTICES);
    else output.emit(notice);
  }

  /** Writes the notices that have waited for a turn. */
  passTo(output: Output): void {
    for (const notice of this.#waiting.splice(0)) output.emit(notice);
  }

  #setTitle(title: string | undefined): void {
    if (title === undefined || title === this.#title || ++this.#titles > MAX_TITLES) return;
    this.#title = title;
    this.#titleChanged?.(this.#shown(title, MAX_TITLE_LENGTH));
  }

  #shown(text: string, maxLength: number): string {
    return truncate(this.#clean(text), maxLength);
  }

  /** Agents repeat the state of a limit with each request. */
  #ifNew(usageLimit: Notice | undefined): Notice | undefined {
    if (usageLimit === undefined || isDeepStrictEqual(usageLimit, this.#usageLimit)) return undefined;
    this.#usageLimit = usageLimit;
    return usageLimit;
  }
}

type Notice = Extract<AgentEvent, { type: "agent.notice" }>;

/** Reads a `notice` update. Returns undefined for other updates. Pure. */
function noticeIn(update: Fields): Notice | undefined {
  const { sessionUpdate, severity } = update;
  const title = textField(update, "title");
  if (sessionUpdate !== "notice" || title === undefined) return undefined;
  return notice(severity === "warning" || severity === "error" ? severity : "info", title, textField(update, "description"));
}

/** Reads a failed request to the model from `_meta` of an update, in the form of Codex. Pure. */
function failureNoticeIn(update: Fields): Notice | undefined {
  const error = fieldsAt(update, "_meta", "codex", "error");
  const message = textField(error, "message");
  if (message === undefined) return undefined;
  const details = textField(error, "additionalDetails");
  return notice(error["willRetry"] === true ? "warning" : "error", withPlainReason(message), details && withPlainReason(details));
}

/**
 * Reads the state of a subscription's usage limit from `_meta` of an update, in the form of Claude Code. Returns undefined unless the
 * limit is near or reached. Pure.
 */
function usageLimitNoticeIn(update: Fields): Notice | undefined {
  const limit = fieldsAt(update, "_meta", "_claude/rateLimit");
  const { status, resetsAt } = limit;
  if (status !== "allowed_warning" && status !== "rejected") return undefined;
  const kind = textField(limit, "rateLimitType")?.replaceAll("_", " ");
  const state = status === "rejected" ? "is reached" : "is nearly reached";
  // The pause names the reset of a limit that is reached, in the user's time zone.
  const reset = typeof resetsAt === "number" && status !== "rejected" ? new Date(resetsAt * 1000).toJSON() : null;
  const description = reset === null ? undefined : `It resets at ${reset.slice(0, 16).replace("T", " ")} UTC.`;
  return notice("warning", `The agent's usage limit${kind === undefined ? "" : ` (${kind})`} ${state}.`, description);
}

function notice(severity: Notice["severity"], title: string, description: string | undefined): Notice {
  return { type: "agent.notice", severity, title, ...(description === undefined ? {} : { description }) };
}
