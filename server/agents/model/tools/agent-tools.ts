import { RequestError } from "@agentclientprotocol/sdk";
import type { ToolLocation } from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { whenNotHeld } from "../../../core/util/work-guard.ts";
import { type AgentContext, AgentError, type TurnOutput } from "../../runtime/agent-runtime.ts";
import type { HiddenValues } from "./hidden-values.ts";
import type { Permissions } from "./permissions.ts";
import { type Tool, ToolFailure, type ToolOutcome, type ToolRun } from "./tool.ts";
import type { ToolCall, ToolDescription, ToolResult, ToolSet } from "./tool-set.ts";

/** Longest result of a tool, in UTF-16 units. Much longer ones distract a model more than they help. */
const MAX_RESULT_UNITS = 64_000;

/** Explanations for errors of the file system. */
const REASONS: Readonly<Record<string, string>> = {
  EACCES: "access is denied",
  EEXIST: "a part of the path is a file",
  EISDIR: "the path is a folder",
  ENOSPC: "the disk is full",
  ENOTDIR: "a part of the path is a file",
};

/** Tools whose number can change while the agent runs, such as those of MCP servers. */
export interface ToolSource {
  /** See `ToolSet.list`. */
  tools(isNewTurn?: boolean): Promise<readonly Tool[]>;
  /** Ends everything that the tools have started. */
  close(): Promise<void>;
}

export interface AgentToolsOptions {
  /** Closed in this order. */
  readonly sources: readonly ToolSource[];
  readonly permissions: Permissions;
  readonly hidden: HiddenValues;
  /** Returns the number of tokens that the model of the running turn can read. Results are a small part of that. */
  readonly contextTokens: () => number;
  readonly warn: AgentContext["warn"];
}

/**
 * Runs the tools of a model agent, one after another, and emits the events of each call: `tool_call_start`, `tool_call`, a permission
 * request if the mode asks for it, and `tool_result` or `tool_error`. `output` and `message` of the last two are what the model receives.
 */
export class AgentTools implements ToolSet {
  readonly #options: AgentToolsOptions;
  /** Tools by name, as listed last. */
  #tools: ReadonlyMap<string, Tool> = new Map();
  /** IDs of calls whose `tool_call_start` was emitted. */
  readonly #announced = new Set<string>();

  constructor(options: AgentToolsOptions) {
    this.#options = options;
  }

  async list(isNewTurn = false): Promise<readonly ToolDescription[]> {
    const lists = await Promise.all(this.#options.sources.map((source) => source.tools(isNewTurn)));
    this.#tools = new Map(lists.flat().map((tool) => [tool.description.name, tool]));
    return [...this.#tools.values()].map(({ description }) => description);
  }

  announce({ id, name }: Pick<ToolCall, "id" | "name">, output: TurnOutput): void {
    if (this.#announced.has(id)) return;
    this.#announced.add(id);
    const tool = this.#tools.get(name);
    output.emit({ type: "tool_call_start", toolCallId: id, toolName: name, title: tool?.title ?? name, kind: tool?.kind ?? "other" });
  }

  async call(call: ToolCall, output: TurnOutput, signal: AbortSignal): Promise<ToolResult> {
    const { hidden } = this.#options;
    const result = await this.#call(call, output, signal);
    // Files are read as they are, but other results may have been redacted already.
    if (this.#tools.get(call.name)?.kind !== "read") hidden.received(result.text);
    return hidden.hide(result);
  }

  async close(): Promise<void> {
    for (const source of this.#options.sources) await source.close();
  }

  async #call(call: ToolCall, output: TurnOutput, signal: AbortSignal): Promise<ToolResult> {
    const startedAt = performance.now();
    this.announce(call, output);
    this.#announced.delete(call.id);
    const shown = new ShownCall(call, output);
    const resultUnits = Math.min(MAX_RESULT_UNITS, Math.floor(this.#options.contextTokens() / 2));
    try {
      const { text, images = [], content } = await this.#run(call, shown, { toolCallId: call.id, output, signal, resultUnits });
      const durationMs = Math.round(performance.now() - startedAt);
      output.emit({ type: "tool_result", toolCallId: call.id, output: text, ...(content === undefined ? {} : { content }), durationMs });
      return { text, images, isError: false };
    } catch (error) {
      const message = signal.aborted ? "The turn was stopped." : this.#explain(error, call.name);
      shown.called();
      output.emit({ type: "tool_error", toolCallId: call.id, message });
      return { text: message, images: [], isError: true };
    }
  }

  async #run({ name, input }: ToolCall, shown: ShownCall, run: ToolRun): Promise<ToolOutcome> {
    const tool = this.#tools.get(name);
    if (tool === undefined) throw new ToolFailure(`There is no tool ${name}. Use one of: ${[...this.#tools.keys()].join(", ")}.`);
    const { permissions, hidden } = this.#options;
    // Tools that edit files restore or reject markers themselves.
    const action = await tool.prepare(tool.kind === "edit" || tool.kind === "read" ? input : hidden.checked(input), run);
    run.signal.throwIfAborted();
    const { title, locations, preview } = action;
    shown.called(locations);
    if (permissions.isNeeded(action.permission)) {
      const details = { ...(locations === undefined ? {} : { locations }), ...(preview === undefined ? {} : { content: preview }) };
      const request = { toolCallId: run.toolCallId, title, toolName: name, kind: tool.kind, input, ...details };
      await permissions.ask(action.permission, request, run);
    } else {
      const rule = permissions.isRemembered(action.permission) ? { allowedByRule: true } : {};
      run.output.emit({ type: "tool_call_update", toolCallId: run.toolCallId, title, ...rule });
    }
    await whenNotHeld();
    run.signal.throwIfAborted();
    return action.run();
  }

  #explain(error: unknown, name: string): string {
    if (error instanceof ToolFailure || error instanceof GatewayError || error instanceof AgentError || error instanceof RequestError) {
      return error.message;
    }
    const { code } = error as NodeJS.ErrnoException;
    this.#options.warn("a tool of an agent failed", { tool: name, reason: error instanceof Error ? error.message : String(error) });
    return typeof code === "string" ? `The tool failed: ${REASONS[code] ?? code}.` : "The tool failed.";
  }
}

/** Emits `tool_call` once, at the latest when the call fails. */
class ShownCall {
  readonly #call: ToolCall;
  readonly #output: TurnOutput;
  #isCalled = false;

  constructor(call: ToolCall, output: TurnOutput) {
    this.#call = call;
    this.#output = output;
  }

  called(locations?: ToolLocation[]): void {
    if (this.#isCalled) return;
    this.#isCalled = true;
    const { id, name, input } = this.#call;
    this.#output.emit({ type: "tool_call", toolCallId: id, toolName: name, input, ...(locations === undefined ? {} : { locations }) });
  }
}
