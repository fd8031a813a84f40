/* Prompts that ask for JSON. They are plain text, which is all that every kind of agent accepts. */

/** @param schema as JSON */
export function promptWithSchema(text: string, schema: string): string {
  return `${text}\n\nYour last message must be one JSON value that matches the following JSON Schema, without any other text.\n${schema}`;
}

/** Repeats the schema, because other turns may have run meanwhile, or the agent may have compacted its context. */
export function correctionPrompt(problems: readonly string[], schema: string): string {
  const list = problems.map((problem) => `- ${problem}`).join("\n");
  return promptWithSchema(
    `Your answer is not in the required form:\n${list}\n\nSend the corrected answer. Do not repeat the work.`,
    schema,
  );
}
