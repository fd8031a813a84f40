import { z } from "zod";
import type { ToolContent, ToolKind, ToolLocation } from "../../../../generated/gateway/types.ts";
import type { TurnOutput } from "../../runtime/agent-runtime.ts";
import type { ToolDescription, ToolImage } from "./tool-set.ts";

/** Maximum number of problems that are reported at once. */
const MAX_INPUT_PROBLEMS = 5;

/** A tool of model agents. */
export interface Tool {
  readonly description: ToolDescription;
  readonly kind: ToolKind;
  /** Title of a call whose input is not known yet. */
  readonly title: string;
  /**
   * Checks the input of a call, and returns what the call will do. Changes nothing.
   *
   * @throws ToolFailure
   */
  prepare(input: unknown, run: ToolRun): Promise<ToolAction>;
}

/** The turn in which a tool is called. */
export interface ToolRun {
  readonly toolCallId: string;
  readonly output: TurnOutput;
  /** Aborted when the turn is cancelled. */
  readonly signal: AbortSignal;
  /** Maximum length of the result, in UTF-16 units. */
  readonly resultUnits: number;
}

/** A call that is ready to run. */
export interface ToolAction {
  readonly title: string;
  readonly locations?: ToolLocation[];
  /** The permission that the call needs; null for calls that only read. */
  readonly permission: NeededPermission | null;
  /** Preview of the call for the permission request, for example the change of a file. */
  readonly preview?: ToolContent[];
  /** @throws ToolFailure */
  run(): Promise<ToolOutcome>;
}

/** A permission that lasts for one call, or for all calls of the session with the same `subject`. */
export interface NeededPermission {
  readonly group: "files" | "commands";
  /** Subject of a permission for the session, for example a command line. */
  readonly subject: string;
  /** Label of the option that allows it for the session. */
  readonly sessionLabel: string;
}

export interface ToolOutcome {
  /** Result for the model. */
  readonly text: string;
  readonly images?: readonly ToolImage[];
  /** Result for people, if the text does not show it. */
  readonly content?: ToolContent[];
}

/** A tool call failed. The message explains to the model why, and what to do instead. */
export class ToolFailure extends Error {
  override readonly name = "ToolFailure";
  /** Result for people, such as the terminal of a command. */
  readonly content: ToolContent[] | undefined;

  constructor(message: string, content?: ToolContent[]) {
    super(message);
    this.content = content;
  }
}

/** Describes a tool whose input a schema defines. */
export function describeTool(name: string, description: string, schema: z.ZodObject): ToolDescription {
  const { $schema: _, ...inputSchema } = z.toJSONSchema(schema, { io: "input" });
  return { name, description, inputSchema: inputSchema as ToolDescription["inputSchema"] };
}

/**
 * Validates the input of a call.
 *
 * @throws ToolFailure naming each problem
 */
export function parseInput<Schema extends z.ZodObject>(schema: Schema, input: unknown): z.output<Schema> {
  const result = schema.safeParse(input);
  if (result.success) return result.data;
  if (typeof input === "string") throw new ToolFailure("The input is not valid JSON. Call the tool again with a JSON object.");
  const problems = result.error.issues.slice(0, MAX_INPUT_PROBLEMS).map(({ path, message }) => `${path.join(".") || "input"}: ${message}`);
  throw new ToolFailure(`The input is not valid. ${problems.join(". ")}.`);
}
