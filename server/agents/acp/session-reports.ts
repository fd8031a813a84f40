import { isDeepStrictEqual } from "node:util";
import { truncate } from "../../core/security/error-message.ts";
import { isRecord } from "../../core/util/is-record.ts";
import type { KnownAgent } from "../known-agents.ts";
import type { AgentContext, TurnOutput } from "../runtime/agent-runtime.ts";
import { textField } from "./json-fields.ts";
import { failureNoticeIn, type Notice, noticeIn, usageLimitNoticeIn } from "./reported-notices.ts";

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
