import { nearestName } from "../../packages/strings/nearest-name.ts";
import { wrap } from "../../packages/strings/wrap-text.ts";
import type { Command } from "./command.ts";
import { COMMANDS } from "./commands.ts";
import { EXIT_MEANINGS } from "./exit-codes.ts";

/** Columns that a description has at least. In narrower terminals, it begins below its subject. */
const MIN_COLUMNS = 30;

/** Width of the overview, unless the terminal is narrower. */
const OVERVIEW_COLUMNS = 80;

/** Commands of a working day, which the overview explains. It only names the others. */
const COMMON_COMMANDS = [
  ["chat", "talk to an agent about this repository"],
  ["run", "give an agent one task; with --detach, do not wait"],
  ["sessions list", "see what runs or asks; also: wait, answer, stop, continue"],
  ["sessions changes", "read the changes of your newest session; also: test"],
  ["review", "let another agent review them"],
  ["sessions ship", "commit them, and open a pull request"],
  ["land", "let the gateway test, repair and merge them"],
] as const;

/** Returns the help that fits a screen of 80 columns and 24 lines. Pure. @param columns columns of the terminal */
export function overview(columns = OVERVIEW_COLUMNS): string {
  const width = Math.min(columns || OVERVIEW_COLUMNS, OVERVIEW_COLUMNS);
  const words = new Set(COMMANDS.map(({ name }) => name.replace(/ .*/, "")));
  for (const [name] of COMMON_COMMANDS) words.delete(name.replace(/ .*/, ""));
  const more = [
    ["diminuendo [--[no-]sandbox]", "in a git repository: open it in the web console"],
    ["diminuendo help COMMAND", "options of a command, with an example"],
    ["diminuendo --help --all", "all commands, and the exit codes"],
    ["diminuendo --version", "the installed version"],
  ] as const;
  return `Usage: diminuendo COMMAND [options]

${rows(COMMON_COMMANDS, width)}
More commands:
    ${wrap([...words].sort().join(", "), width - 4).join("\n    ")}

${rows(more, width)}
`;
}

/** Lists all commands alphabetically, or those whose name begins with a word. Pure. @param width columns of the terminal */
export function helpOfAll(group = "", width = Number.POSITIVE_INFINITY): string {
  const commands =
    group === ""
      ? COMMANDS.toSorted((one, other) => (one.name < other.name ? -1 : 1))
      : COMMANDS.filter(({ name }) => name.startsWith(`${group} `));
  const listed = commands.map((command) => [synopsisOf(command).slice(group === "" ? 0 : group.length + 1), command.about] as const);
  const codes = EXIT_MEANINGS.map(([code, meaning]) => [String(code), meaning.replaceAll("`", "")] as const);
  return `Usage: diminuendo ${group === "" ? "" : `${group} `}COMMAND [options]

${rows(listed, width)}

${group === "" ? `Exit codes:\n${rows(codes, width)}\n\n` : ""}${wrap(`diminuendo ${group === "" ? "" : `${group} `}COMMAND --help shows the options of a command and an example.`, width).join("\n")}
`;
}

/** Returns the help of a command. Pure. @param width columns of the terminal */
export function helpOf(commandName: string, width = Number.POSITIVE_INFINITY): string {
  const command = COMMANDS.find(({ name }) => name === commandName);
  if (command === undefined) throw new Error(`There is no command ${commandName}.`);
  const { about, details, example, options } = command;
  const sentence = `${about.charAt(0).toUpperCase()}${about.slice(1)}.`;
  const listed = Object.entries(options).map(
    ([name, { short, value, about }]) =>
      [`--${name}${value === undefined ? "" : ` ${value}`}`, `${about}${short === undefined ? "" : ` (short: -${short})`}`] as const,
  );
  return `Usage: diminuendo ${synopsisOf(command)} [options]

${wrap(details === undefined ? sentence : `${sentence} ${details}`, Math.min(width, 100)).join("\n")}

${rows(listed, width)}

Example:
  ${example}
`;
}

/** Returns the advice after an error in a command line. Pure. @param name a command, the first word of several, or nothing */
export function helpHint(name: string): string {
  const command = COMMANDS.find((candidate) => candidate.name === name);
  if (command !== undefined) return `Usage: diminuendo ${synopsisOf(command)} ${flagsOf(command)}\n--help explains the options.\n`;
  return `Usage: diminuendo ${name === "" ? "" : `${name} `}COMMAND [options]\n--help lists the commands.\n`;
}

/** Returns the error for a word that is no command of a group, with the nearest one that is. Pure. */
export function unknownCommand(group: string, word: string): string {
  const prefix = group === "" ? "" : `${group} `;
  const words = COMMANDS.flatMap(({ name }) => (name.startsWith(prefix) ? name.slice(prefix.length).replace(/ .*/, "") : []));
  const nearest = nearestName(word, [...new Set(words), "--help", ...(group === "" ? ["--version"] : [])]);
  return `Unknown command: ${prefix}${word}.${nearest === undefined ? "" : ` Did you mean ${prefix}${nearest}?`}\n${helpHint(group)}`;
}

function synopsisOf({ name, arguments: known = [] }: Command): string {
  return [
    name,
    ...known.map((argument) => (argument.isOptional ? `[${argument.name}]` : argument.name) + (argument.isRest ? "..." : "")),
  ].join(" ");
}

function flagsOf({ options }: Command): string {
  const flags = Object.entries(options).map(([name, { value }]) => `[--${name}${value === undefined ? "" : ` ${value}`}]`);
  return flags.join(" ");
}

/** Formats two columns. The second one is wrapped. */
function rows(cells: readonly (readonly [string, string])[], width: number): string {
  const first = Math.max(...cells.map(([text]) => text.length)) + 4;
  const isNarrow = width - first < MIN_COLUMNS;
  const indent = isNarrow ? 10 : first;
  return cells
    .map(([subject, text]) => {
      const lines = wrap(text, width - indent).join(`\n${" ".repeat(indent)}`);
      return isNarrow ? `  ${subject}\n${" ".repeat(indent)}${lines}` : `${`  ${subject}`.padEnd(first)}${lines}`;
    })
    .join("\n");
}
