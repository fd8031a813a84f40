import type { JSX } from "preact";
import type { AgentCommand } from "#sdk";
import { text } from "../texts/en.ts";

/** Returns the commands that a draft begins to name; none once it has more than a name. Pure. */
export function commandsFor(draft: string, commands: readonly AgentCommand[]): readonly AgentCommand[] {
  const typed = /^\/(\S*)$/.exec(draft)?.[1]?.toLowerCase();
  return typed === undefined ? [] : commands.filter(({ name }) => name.toLowerCase().startsWith(typed));
}

interface CommandListProps {
  readonly id: string;
  readonly commands: readonly AgentCommand[];
  /** Index of the command that Enter takes. */
  readonly active: number;
  readonly onChoose: (command: AgentCommand) => void;
}

/** Commands of the agent above the text field. */
export function CommandList({ id, commands, active, onChoose }: CommandListProps): JSX.Element {
  return (
    <div id={id} class="commands" role="listbox" aria-label={text.agentCommands}>
      {commands.map((command, index) => (
        // biome-ignore lint/a11y/useFocusableInteractive: the focus stays in the text field, which names the active option
        // biome-ignore lint/a11y/useKeyWithClickEvents: the text field handles the keys
        <div
          key={command.name}
          id={`${id}-${index}`}
          role="option"
          aria-selected={index === active}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => onChoose(command)}
        >
          <span class="mono">
            /{command.name} {command.hint !== undefined && <span class="soft">{command.hint}</span>}
          </span>
          <span class="soft">{command.description}</span>
        </div>
      ))}
    </div>
  );
}
