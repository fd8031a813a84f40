import { z } from "zod";
import { ToolFailure } from "./tool.ts";
import type { ToolDescription } from "./tool-set.ts";

/** Maximum number of problems that are reported at once. */
const MAX_INPUT_PROBLEMS = 5;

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
