import type { EnsembleAgent } from "../../../generated/gateway/types.ts";
import { SecretValues } from "../../core/security/secret-values.ts";
import { whenNotHeld } from "../../core/util/work-guard.ts";
import type { AgentContext, AgentInstance, TurnInput, TurnOutput } from "../runtime/agent-runtime.ts";
import type { TurnFailure, TurnOutcome } from "../runtime/turn-outcome.ts";
import type { AgentState } from "./agent-state.ts";
import { ContextWindow, summaryMessage } from "./context-window.ts";
import { createTools, TOOL_GROUPS } from "./create-tools.ts";
import { expectedUsage } from "./expected-usage.ts";
import { instructionsFor } from "./instructions.ts";
import type { ModelClient } from "./model-client.ts";
import type { ModelSelection, SelectedModel } from "./model-selection.ts";
import { RejectedContent } from "./rejected-content.ts";
import { repositoryInstructions } from "./repository-instructions.ts";
import { earlierMessages, promptMessage } from "./session-messages.ts";
import type { ToolSet } from "./tool-set.ts";
import { WorkspaceFiles } from "./tools/workspace-files.ts";
import { TurnLoop } from "./turn-loop.ts";

/** Bytes of the log that are read for each token of the model's context. A token has about four characters. */
const BYTES_PER_TOKEN = 8;

export interface EnsembleInstanceOptions {
  readonly entry: EnsembleAgent;
  readonly selection: ModelSelection;
  readonly models: ModelClient;
  readonly context: AgentContext;
  readonly state: AgentState;
  /** Absolute path of the workspace, with symbolic links resolved. */
  readonly root: string;
}

/** A model agent of one session. The conversation is in the session's log, so that nothing is lost when the agent ends. */
export class EnsembleInstance implements AgentInstance {
  readonly exited: Promise<TurnFailure | null>;
  readonly #exit: (failure: TurnFailure | null) => void;
  readonly #options: EnsembleInstanceOptions;
  readonly #tools: ToolSet;
  readonly #modes: ReturnType<typeof createTools>["modes"];
  #turn: TurnLoop | null = null;
  /** Instructions from `AGENTS.md`, as of the start of the last turn. */
  #repositoryInstructions = "";
  /** Settles when the last turn has ended. */
  #running: Promise<unknown> = Promise.resolve();

  constructor(options: EnsembleInstanceOptions) {
    const { promise, resolve } = Promise.withResolvers<TurnFailure | null>();
    this.exited = promise;
    this.#exit = resolve;
    this.#options = options;
    const { entry, context, root, state, selection } = options;
    const { tools: groups = TOOL_GROUPS } = entry;
    const contextTokens = selection.minContextTokens;
    const { tools, modes } = createTools({ context, root, groups, contextTokens, state });
    this.#tools = withoutSecrets(tools, new SecretValues(context.provisions.secrets));
    this.#modes = modes;
    this.#reportSettings();
  }

  prompt(input: TurnInput, output: TurnOutput): Promise<TurnOutcome> {
    const { selection, models } = this.#options;
    // A turn keeps its model and effort, because signed reasoning is valid only for the model that wrote it.
    const selected = selection.current;
    const { endpoint, outputTokens } = selected;
    const turn = new TurnLoop({
      tools: this.#tools,
      output,
      model: endpoint.model,
      request: async (part, reader, signal) => {
        const request = { ...part, endpoint, instructions: this.#instructions(), outputTokens };
        // Cancels the turn if its credits do not cover the request.
        await output.ready(expectedUsage(request));
        await whenNotHeld();
        signal.throwIfAborted();
        return models.request(request, reader, signal);
      },
    });
    this.#turn = turn;
    const outcome = this.#run(turn, input, output, selected);
    this.#running = outcome.catch(() => undefined);
    return outcome;
  }

  cancel(): void {
    this.#turn?.cancel();
  }

  steer(content: string): void {
    this.#turn?.steer(content);
  }

  async setMode(modeId: string): Promise<void> {
    await this.#modes.set(modeId);
    this.#reportSettings();
  }

  async setOption(optionId: string, value: string | boolean): Promise<void> {
    await this.#options.selection.set(optionId, value);
    this.#reportSettings();
  }

  async close(): Promise<void> {
    this.cancel();
    await this.#running;
    await this.#tools.close();
    this.#exit(null);
  }

  async kill(): Promise<void> {
    this.cancel();
    await this.#tools.close();
    this.#exit(null);
  }

  async #run(turn: TurnLoop, input: TurnInput, output: TurnOutput, { endpoint, contextTokens }: SelectedModel): Promise<TurnOutcome> {
    const { context, root, state } = this.#options;
    const { text, seq } = state.fields.summary ?? { text: null, seq: 0 };
    const earlier = await earlierMessages(context.conversation, seq, contextTokens * BYTES_PER_TOKEN);
    const prompt = await promptMessage(input, root, output);
    const summary = text === null ? undefined : summaryMessage(text);
    this.#repositoryInstructions = (await Promise.race([this.#readRepositoryInstructions(turn, contextTokens), turn.cancelled])) ?? "";
    // MCP servers may take a minute to start.
    const tools = await Promise.race([this.#tools.list(), turn.cancelled]);
    if (tools === null) return { kind: "cancelled" };
    const turns = new Map([...earlier.turns, [prompt, earlier.lastSeq + 1]]);
    const window = new ContextWindow(turns, summary, {
      contextTokens,
      fixedUnits: this.#instructions().length + JSON.stringify(tools).length,
      state,
      ask: (question) => turn.answer(question),
      warn: context.warn,
    });
    const rejected = new RejectedContent(state, endpoint.model, turns);
    return turn.run([...(summary === undefined ? [] : [summary]), ...earlier.messages, prompt], window, rejected);
  }

  #instructions(): string {
    const { entry, context } = this.#options;
    const { tools = TOOL_GROUPS, instructions = "" } = entry;
    const parts = [instructionsFor(tools), instructions, context.provisions.instructions, this.#repositoryInstructions];
    return parts.filter((part) => part !== "").join("\n\n");
  }

  /** Reads `AGENTS.md`, unless the agent has no access to the workspace. */
  async #readRepositoryInstructions(turn: TurnLoop, contextTokens: number): Promise<string> {
    const { entry, context, root } = this.#options;
    const { tools = TOOL_GROUPS } = entry;
    if (!tools.includes("files") && !tools.includes("run")) return "";
    const cancelled = new AbortController();
    void turn.cancelled.then(() => cancelled.abort());
    const instructions = await repositoryInstructions(new WorkspaceFiles(root, context.host), contextTokens, cancelled.signal);
    return new SecretValues(context.provisions.secrets).removeFrom(instructions);
  }

  #reportSettings(): void {
    const { entry, context, selection } = this.#options;
    const { tools = TOOL_GROUPS } = entry;
    context.settingsChanged({ modes: tools.length === 0 ? null : this.#modes.modes, options: selection.options });
  }
}

/** Removes secrets from the results of tools, which the model's provider receives. */
function withoutSecrets(tools: ToolSet, secrets: SecretValues): ToolSet {
  if (secrets.isEmpty) return tools;
  return {
    list: () => tools.list(),
    announce: (call, output) => tools.announce(call, output),
    call: async (...call) => secrets.removeFrom(await tools.call(...call)),
    close: () => tools.close(),
  };
}
