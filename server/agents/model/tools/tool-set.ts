import type { JSONSchema7 } from "ai";
import type { TurnOutput } from "../../runtime/agent-runtime.ts";

/** A tool as it is presented to the model. */
export interface ToolDescription {
  readonly name: string;
  readonly description: string;
  readonly inputSchema: JSONSchema7;
}

/** A call of a tool by the model. */
export interface ToolCall {
  readonly id: string;
  /** Models sometimes name tools that do not exist. */
  readonly name: string;
  /** Input as parsed from JSON; the text itself if the model has written invalid JSON. */
  readonly input: unknown;
}

/** An image for the model. */
export interface ToolImage {
  readonly mimeType: string;
  /** Content in base64. */
  readonly data: string;
}

/** Result of a tool call for the model. */
export interface ToolResult {
  readonly text: string;
  readonly images: readonly ToolImage[];
  readonly isError: boolean;
}

/** The tools of a model agent. They emit all events of their calls and ask for permission. */
export interface ToolSet {
  /** Returns the available tools. Called before each request to the model. @param isNewTurn whether to try failed servers again */
  list(isNewTurn?: boolean): Promise<readonly ToolDescription[]>;
  /** Called when the model begins to write the input of a call. `call` follows, unless the turn ends before. */
  announce(call: Pick<ToolCall, "id" | "name">, output: TurnOutput): void;
  /**
   * Runs a tool. A failed tool, an unknown name and invalid input are results, so that the model can react to them.
   *
   * @param signal aborted when the turn is cancelled
   */
  call(call: ToolCall, output: TurnOutput, signal: AbortSignal): Promise<ToolResult>;
  close(): Promise<void>;
}
