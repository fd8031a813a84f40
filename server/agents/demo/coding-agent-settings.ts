import type { AgentCommand } from "../../../generated/gateway/types.ts";
import { truncate } from "../../core/security/error-message.ts";
import type { AgentSettings } from "../runtime/agent-settings.ts";

/** Settings of the coding agent with their initial values. */
export const SETTINGS: AgentSettings = {
  modes: {
    currentModeId: "ask",
    available: [
      { modeId: "ask", name: "Ask", description: "Asks before it runs its program, and whom the program should greet." },
      { modeId: "auto", name: "Auto", description: "Asks nothing." },
    ],
  },
  options: [
    {
      optionId: "greeting",
      name: "Greeting",
      description: "What the program says.",
      category: "_greeting",
      kind: "select",
      value: "hello",
      choices: [
        { value: "hello", name: "Hello" },
        { value: "good-day", name: "Good day" },
      ],
    },
    {
      optionId: "comment",
      name: "Comment",
      description: "Whether the program says in a comment where it comes from.",
      category: "_style",
      kind: "boolean",
      value: true,
    },
  ],
};

/** Commands of the coding agent. */
export const COMMANDS: readonly AgentCommand[] = [
  { name: "plan", description: "Tells the plan, and does nothing." },
  { name: "hello", description: "Writes a program that greets someone.", hint: "name" },
];

/** Options of a turn, from its prompt and the agent's settings. */
export interface DemoOptions {
  readonly plansOnly: boolean;
  /** The name to greet; null if the prompt contains none. */
  readonly name: string | null;
  /** Whether the agent asks the user questions. */
  readonly asks: boolean;
  /** Greeting printed by the program. */
  readonly greeting: string;
  readonly hasComment: boolean;
}

/**
 * Returns the options of a turn.
 *
 * @param nameLength maximum length of a name, in code points
 */
export function demoOptions(text: string, { modes, options }: AgentSettings, nameLength: number): DemoOptions {
  const setTo = (id: string) => options.find(({ optionId }) => optionId === id)?.value;
  const [, command, rest = ""] = /^\/(plan|hello)(?:\s+(.*))?$/s.exec(text.trim()) ?? [];
  const name = command === "hello" ? truncate(rest.trim(), nameLength) : "";
  return {
    plansOnly: command === "plan",
    name: name === "" ? null : name,
    asks: modes?.currentModeId !== "auto",
    greeting: setTo("greeting") === "good-day" ? "Good day" : "Hello",
    hasComment: setTo("comment") !== false,
  };
}
