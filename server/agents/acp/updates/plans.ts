import type { PlanEntry } from "../../../../generated/gateway/types.ts";
import { truncate } from "../../../core/security/error-message.ts";
import { type Fields, fieldsAt, objectsIn, textField } from "../../../core/util/objects.ts";
import type { TurnOutput } from "../../runtime/agent-runtime.ts";

const PRIORITIES: Readonly<Record<PlanEntry["priority"], true>> = { high: true, medium: true, low: true };
const STATUSES: Readonly<Record<PlanEntry["status"], true>> = { pending: true, in_progress: true, completed: true };
/** Maximum length of the ID of a plan, in code points. */
const ID_LENGTH = 200;

type Output = Pick<TurnOutput, "text" | "emit">;

/** The checklist that users see. */
export interface ShownChecklist {
  /** Undefined if it has no ID, or is from a former process of the agent. */
  planId?: string | undefined;
}

/**
 * Shows the plans of a turn. The latest checklist is the session's plan. A plan in Markdown becomes a message of the answer, so that
 * the history and the next step of a workflow have it.
 */
export class Plans {
  readonly #output: Output;
  readonly #checklist: ShownChecklist;
  /** The plan in Markdown that the agent may still revise. */
  #draft: { readonly planId: string; readonly text: string } | undefined;
  /** The latest plan that users have seen, as a message or in the tool call that asks for its approval. */
  #shownText: string | undefined;

  constructor(output: Output, checklist: ShownChecklist) {
    this.#output = output;
    this.#checklist = checklist;
  }

  /** Handles a `plan`, `plan_update` or `plan_removed`. */
  update(update: Fields): void {
    const plan = update["sessionUpdate"] === "plan_update" ? fieldsAt(update, "plan") : update;
    const planId = textField(plan, "planId");
    if (update["sessionUpdate"] === "plan_removed") {
      if (planId === this.#draft?.planId) this.#draft = undefined;
      else if (planId === (this.#checklist.planId ?? planId)) this.#output.emit({ type: "plan.updated", entries: [] });
    } else if (plan["type"] === "markdown" && planId !== undefined) {
      if (planId !== this.#draft?.planId) this.showDraft();
      this.#draft = { planId, text: textField(plan, "content") ?? "" };
    } else if (Array.isArray(plan["entries"])) {
      this.#checklist.planId = planId;
      this.#output.emit({ type: "plan.updated", entries: planEntries(plan["entries"]) });
    }
  }

  /** Handles a tool call of the agent, which may ask for the approval of a plan. */
  toolCall({ rawInput }: Fields): void {
    this.showDraft();
    this.#shownText = textField(rawInput, "plan")?.trim() ?? this.#shownText;
  }

  /** Writes the plan in Markdown. Called when the agent acts, asks or ends its turn, because until then it sends ever longer drafts. */
  showDraft(): void {
    const draft = this.#draft;
    this.#draft = undefined;
    if (draft === undefined || draft.text.trim() === this.#shownText) return;
    this.#shownText = draft.text.trim();
    this.#output.text(draft.text, { messageId: `plan-${truncate(draft.planId, ID_LENGTH)}` });
  }
}

function planEntries(entries: unknown): PlanEntry[] {
  return objectsIn(entries).flatMap(({ content, priority, status }) => {
    if (typeof content !== "string") return [];
    return [{ content, priority: isPriority(priority) ? priority : "medium", status: isStatus(status) ? status : "pending" }];
  });
}

function isPriority(value: unknown): value is PlanEntry["priority"] {
  return typeof value === "string" && Object.hasOwn(PRIORITIES, value);
}

function isStatus(value: unknown): value is PlanEntry["status"] {
  return typeof value === "string" && Object.hasOwn(STATUSES, value);
}
