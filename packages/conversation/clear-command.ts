const CLEAR = { name: "clear", description: "Start a new conversation on the same files", hint: "summary (optional)" };

/** Adds the gateway's `/clear` to the commands of an agent, in place of its own. */
export function withClear<Command extends { readonly name: string }>(commands: readonly Command[]): (Command | typeof CLEAR)[] {
  return [...commands.filter(({ name }) => name !== CLEAR.name), CLEAR];
}

/** Returns the text that follows `/clear` at the start of a prompt; undefined for other prompts. */
export function summaryAfterClear(prompt: string): string | undefined {
  return /^\s*\/clear(\s.*|)$/s.exec(prompt)?.[1]?.trim();
}
