import { signal } from "@preact/signals";
import type { AgentCommand } from "#sdk";

/** The first text of the summary in the dialog for a new conversation; null while that is closed. */
export const clearing = signal<string | null>(null);

/** `seq` of the event at which the dialog for a fork would fork the session; null while that is closed. */
export const forking = signal<number | null>(null);

/** Adds the console's `/clear` to the commands of an agent, in place of its own. */
export function withClear(commands: readonly AgentCommand[]): AgentCommand[] {
  return [...commands.filter(({ name }) => name !== "clear"), { name: "clear", description: "Start a new conversation on the same files" }];
}
