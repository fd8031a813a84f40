import { truncate } from "../../../core/security/error-message.ts";
import { type Fields, fieldsOf, isRecord, textField } from "../../../core/util/objects.ts";
import type { AgentPermission, TextDetail, TurnOutput } from "../../runtime/agent-runtime.ts";
import { blockMedia, blockText } from "./content-blocks.ts";
import { Plans, type ShownChecklist } from "./plans.ts";
import type { PossibleOwner, TerminalOwners } from "./terminal-owners.ts";
import { parentCallId, ToolCalls, type UnfinishedCalls } from "./tool-calls.ts";
import { SUBAGENT_REQUEST, type UsageMeter } from "./usage-meter.ts";

/** Maximum length of a message ID, in code points. */
const ID_LENGTH = 256;
const MODEL_OUTPUT: readonly unknown[] = ["agent_message_chunk", "agent_thought_chunk", "tool_call"];

export interface EventMapperOptions {
  /** Absolute path of the workspace. */
  readonly root: string;
  readonly output: Pick<TurnOutput, "text" | "thought" | "emit">;
  readonly usage: UsageMeter;
  /** Returns a monotonic time in ms. */
  readonly now: () => number;
  /** Shared by all turns of an agent. */
  readonly unfinished?: UnfinishedCalls;
  /** Shared by all turns of an agent. */
  readonly checklist?: ShownChecklist;
  /** Called for each command that the agent leaves running after the turn. */
  readonly onCommandLeft?: (toolCallId: string, title: string | undefined) => void;
  /** Returns whether the turn was stopped. */
  readonly isStopped?: () => boolean;
  /** Receives the terminals that tool calls show. */
  readonly terminals?: Pick<TerminalOwners, "assign" | "settle">;
}

/**
 * Converts the `session/update`s of a turn to events of the gateway. The events are valid, whatever the agent sends.
 *
 * Ignored updates: `user_message_chunk`, because the gateway has the prompt; titles and notices, which `SessionReports` handles;
 * updates of settings and commands, which `AgentSetup` handles; unknown ones.
 */
export class EventMapper {
  readonly #options: EventMapperOptions;
  readonly #toolCalls: ToolCalls;
  readonly #plans: Plans;
  /** The first chunk of the turn's text; null once other text or a tool call has followed. */
  #onlyChunk: Fields | null | undefined;

  constructor(options: EventMapperOptions) {
    const { root, output, now, unfinished = new Map(), terminals, checklist = {}, isStopped } = options;
    this.#plans = new Plans(output, checklist);
    this.#options = options;
    this.#toolCalls = new ToolCalls(root, (event) => output.emit(event), now, unfinished, terminals, isStopped);
  }

  /** Handles the `update` of a `session/update`. */
  update(update: unknown): void {
    if (!isRecord(update)) return;
    const { output, usage } = this.#options;
    const parent = parentCallId(update);
    if (parent === undefined && MODEL_OUTPUT.includes(update["sessionUpdate"])) usage.modelAnswered();
    switch (update["sessionUpdate"]) {
      case "agent_message_chunk": {
        if (parent === undefined) this.#text(update);
        else this.#subagentText(parent, "message", update);
        const event = usage.request(fieldsOf(update["_meta"]));
        if (event !== undefined) output.emit(event);
        break;
      }
      case "agent_thought_chunk":
        if (parent === undefined) output.thought(blockText(update["content"]), textField(update, "messageId"));
        else this.#subagentText(parent, "thought", update);
        break;
      case "tool_call":
      case "tool_call_update":
        this.#onlyChunk = null;
        if (parent === undefined) this.#plans.toolCall(update);
        this.#toolCalls.update(update);
        if (parent === undefined && (update["status"] === "completed" || update["status"] === "failed")) usage.toolEnded();
        break;
      case "plan":
      case "plan_update":
      case "plan_removed":
        if (parent === undefined) this.#plans.update(update);
        break;
      case "usage_update":
      case SUBAGENT_REQUEST: {
        const event = update["sessionUpdate"] === SUBAGENT_REQUEST ? usage.subagentRequest(update) : usage.context(update);
        if (event !== undefined) output.emit(event);
        break;
      }
    }
  }

  /** Handles the tool call of a permission request. Returns the details to show to the user. */
  toolCall(fields: Fields): Omit<AgentPermission, "options"> | undefined {
    this.#plans.toolCall(fields);
    this.#toolCalls.update(fields, true);
    return this.#toolCalls.describe(fields);
  }

  /** See `Plans.showDraft`. */
  showPlan(): void {
    this.#plans.showDraft();
  }

  /** Claude Code's adapter sends the whole output of a command such as `/context` as two messages. The second one is dropped. */
  #text(update: Fields): void {
    const [first, text] = [this.#onlyChunk, blockText(update["content"])];
    this.#onlyChunk = first === undefined ? update : null;
    const isCopy = first && first["messageId"] !== update["messageId"] && blockText(first["content"]).trim() === text.trim();
    if (!isCopy || !text.trim().includes("\n")) this.#options.output.text(text, this.#detailOf(update));
  }

  #subagentText(parentToolCallId: string, kind: "message" | "thought", { content }: Fields): void {
    const text = blockText(content);
    if (text !== "") this.#options.output.emit({ type: "subagent.text", parentToolCallId, kind, text });
  }

  #detailOf(update: Fields): TextDetail {
    const { content } = update;
    const messageId = textField(update, "messageId");
    const media = isRecord(content) ? blockMedia(this.#options.root, content) : undefined;
    return { ...(messageId === undefined ? {} : { messageId: truncate(messageId, ID_LENGTH) }), ...(media === undefined ? {} : { media }) };
  }

  /** Handles the usage in the response to a prompt. */
  promptUsage(response: Fields): void {
    const event = this.#options.usage.prompt(response);
    if (event !== undefined) this.#options.output.emit(event);
  }

  /** Whether an update only repeats the result of a tool call that has ended. */
  isRepeated(update: unknown): boolean {
    return isRecord(update) && update["sessionUpdate"] === "tool_call_update" && this.#toolCalls.hasEnded(update);
  }

  /** Whether a tool call is open that the agent has reported in an update. */
  get hasOpenToolCalls(): boolean {
    return this.#toolCalls.hasOpen;
  }

  /** Open tool calls that show no terminal. */
  get toolCallsWithoutTerminal(): PossibleOwner[] {
    return this.#toolCalls.withoutTerminal;
  }

  /** The tool calls that have ended. */
  get work(): ToolCalls["work"] {
    return this.#toolCalls.work;
  }

  /** See `ToolCalls.leaveCommandsRunning`. */
  leaveCommandsRunning(): void {
    this.#toolCalls.leaveCommandsRunning(this.#options.onCommandLeft);
  }

  /** Ends the open tool calls with an error. */
  endToolCalls(message: string): void {
    this.#toolCalls.endAll(message);
  }
}
