import type { EnsembleAgent } from "../../../generated/gateway/types.ts";
import { whenNotHeld } from "../../core/util/work-guard.ts";
import { DocumentReader } from "../../files/documents/document-reader.ts";
import type { McpFailure } from "../mcp/mcp-failure.ts";
import type { AgentContext, AgentInstance, TurnInput, TurnOutput } from "../runtime/agent-runtime.ts";
import { unshownNotices } from "../runtime/launch-notices.ts";
import type { TurnFailure, TurnOutcome } from "../runtime/turn-outcome.ts";
import type { AgentState } from "./agent-state.ts";
import { createTools, TOOL_GROUPS } from "./create-tools.ts";
import type { Recipient } from "./history/attachment-parts.ts";
import { ContextWindow } from "./history/context-window.ts";
import { ModelHistory } from "./history/model-history.ts";
import { promptMessage, storeAttachments } from "./history/session-messages.ts";
import { recordFields, TurnRecorder } from "./history/turn-records.ts";
import { folderInstructions, gatewayInstructions, repositoryInstructions } from "./instructions.ts";
import type { ModelSelection, SelectedModel } from "./providers/model-selection.ts";
import { PROVIDERS } from "./providers/providers.ts";
import { RejectedContent } from "./recovery/rejected-content.ts";
import { expectedUsage } from "./requests/expected-usage.ts";
import type { ModelClient } from "./requests/model-client.ts";
import type { FrontEndTools } from "./tools/front-end-tools.ts";
import type { HiddenValues } from "./tools/hidden-values.ts";
import type { ToolSet } from "./tools/tool-set.ts";
import { WorkspaceFiles } from "./tools/workspace-files.ts";
import { TurnLoop } from "./turn-loop.ts";

export interface EnsembleInstanceOptions {
  readonly entry: EnsembleAgent;
  readonly selection: ModelSelection;
  readonly models: ModelClient;
  readonly context: AgentContext;
  readonly state: AgentState;
  /** Absolute path of the workspace, with symbolic links resolved. */
  readonly root: string;
}

/** A model agent of one session. The conversation is stored with the session, so that nothing is lost when the agent ends. */
export class EnsembleInstance implements AgentInstance {
  readonly exited: Promise<TurnFailure | null>;
  readonly #exit: (failure: TurnFailure | null) => void;
  readonly #options: EnsembleInstanceOptions;
  readonly #tools: ToolSet;
  readonly #modes: ReturnType<typeof createTools>["modes"];
  readonly #frontEnd: FrontEndTools;
  readonly #hidden: HiddenValues;
  readonly #history: ModelHistory;
  /** Failures that no turn has reported yet. */
  readonly #mcpFailures: McpFailure[];
  #turn: TurnLoop | null = null;
  /** Number of tokens that the model of the last turn can read. */
  #contextTokens: number;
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
    this.#contextTokens = selection.current.contextTokens;
    const { tools, modes, frontEnd, hidden, mcpFailures } = createTools({
      context,
      root,
      groups,
      contextTokens: () => this.#contextTokens,
      state,
    });
    this.#tools = tools;
    this.#hidden = hidden;
    this.#modes = modes;
    this.#frontEnd = frontEnd;
    this.#history = new ModelHistory(context, state);
    this.#mcpFailures = mcpFailures;
    this.#reportSettings();
  }

  prompt(input: TurnInput, output: TurnOutput): Promise<TurnOutcome> {
    const { selection, models, context } = this.#options;
    // A turn keeps its model and effort, because signed reasoning is valid only for the model that wrote it.
    const selected = selection.current;
    const { endpoint, outputTokens } = selected;
    const recorder = new TurnRecorder(output.turnId, context);
    this.#frontEnd.begin(input.page, output);
    const turn = new TurnLoop({
      tools: this.#tools,
      endsAfterCalls: () => this.#frontEnd.endsTurn,
      output,
      model: endpoint.model,
      contextTokens: () => this.#contextTokens,
      record: (record) => recorder.add(record),
      instructionsFor: (call, known, signal) =>
        this.#readInstructions((files) => folderInstructions(call, known, { files, contextTokens: this.#contextTokens, signal })),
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
    const outcome = this.#run(turn, input, output, selected, recorder).finally(() => recorder.written);
    this.#running = outcome.catch(() => undefined);
    return outcome;
  }

  cancel(): void {
    this.#turn?.cancel();
  }

  steer(content: string): boolean {
    return this.#turn?.steer(content) ?? false;
  }

  get untakenGuidance(): number {
    return this.#turn?.untakenGuidance ?? 0;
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

  async #run(turn: TurnLoop, input: TurnInput, output: TurnOutput, selected: SelectedModel, recorder: TurnRecorder): Promise<TurnOutcome> {
    const { context, root, state, selection } = this.#options;
    const { endpoint } = selected;
    const shown = state.fields.notices ?? [];
    const { unshown, hashes } = unshownNotices(context.launchSettings.notices ?? [], shown);
    for (const notice of unshown) output.emit(notice);
    if (hashes.join() !== shown.join()) await state.change({ notices: hashes });
    const contextTokens = await Promise.race([selection.contextOf(selected), turn.cancelled]);
    if (contextTokens === null) return { kind: "cancelled" };
    this.#contextTokens = contextTokens;
    const recipient = this.#recipient(selected);
    const files = await storeAttachments(input, root, output);
    const prompt = await Promise.race([promptMessage(input.text, files, recipient), turn.cancelled]);
    if (prompt === null) return { kind: "cancelled" };
    for (const notice of prompt.notices) output.emit(notice);
    const { conversation, start } = await this.#history.begin(prompt.message, recipient);
    recorder.add(start);
    this.#hidden.received(conversation.messages.slice(0, -1));
    this.#repositoryInstructions = (await Promise.race([this.#readRepositoryInstructions(turn, contextTokens), turn.cancelled])) ?? "";
    // MCP servers may take a minute to start.
    const tools = await Promise.race([this.#tools.list(true), turn.cancelled]);
    if (tools === null) return { kind: "cancelled" };
    for (const failure of this.#mcpFailures.splice(0)) output.emit(failure);
    const window = new ContextWindow(conversation, {
      contextTokens,
      cutsRequests: PROVIDERS[endpoint.api].cutsRequests === true,
      fixedUnits: this.#instructions().length + JSON.stringify(tools).length,
      state,
      ask: (question) => turn.answer(question),
      compacted: (compacted, notice) => {
        recorder.add({ type: "compaction", ...recordFields(compacted) });
        output.emit({ type: "agent.notice", ...notice });
      },
      warn: context.warn,
    });
    const outcome = await turn.run(conversation.messages, window, new RejectedContent(state, endpoint.model, conversation.turns));
    for (const failure of this.#mcpFailures.splice(0)) output.emit(failure);
    if (outcome.kind === "complete") recorder.add({ type: "end" });
    return outcome;
  }

  #recipient({ endpoint }: SelectedModel): Recipient {
    const { entry, context } = this.#options;
    const { tools = TOOL_GROUPS } = entry;
    return {
      documents: new DocumentReader(context.tenantId),
      contextTokens: this.#contextTokens,
      readsPdfs: PROVIDERS[endpoint.api].pdfModels?.test(endpoint.model) ?? false,
      hasFileTools: tools.includes("files"),
    };
  }

  #instructions(): string {
    const { entry, context } = this.#options;
    const { tools = TOOL_GROUPS, instructions = "" } = entry;
    const parts = [gatewayInstructions(tools), instructions, context.launchSettings.instructions, this.#repositoryInstructions];
    return parts.filter((part) => part !== "").join("\n\n");
  }

  #readRepositoryInstructions(turn: TurnLoop, contextTokens: number): Promise<string> {
    const cancelled = new AbortController();
    void turn.cancelled.then(() => cancelled.abort());
    return this.#readInstructions((files) => repositoryInstructions(files, contextTokens, cancelled.signal));
  }

  /** Reads `AGENTS.md` files, unless the agent has no access to the workspace. */
  async #readInstructions(read: (files: WorkspaceFiles) => Promise<string>): Promise<string> {
    const { entry, context, root } = this.#options;
    const { tools = TOOL_GROUPS } = entry;
    if (!tools.includes("files") && !tools.includes("run")) return "";
    return this.#hidden.hide(await read(new WorkspaceFiles(root, context.host, context.tenantId)));
  }

  #reportSettings(): void {
    const { entry, context, selection } = this.#options;
    const { tools = TOOL_GROUPS } = entry;
    context.settingsChanged({ modes: tools.length === 0 ? null : this.#modes.modes, options: selection.options });
  }
}
