import { SETTINGS, type Setting } from "../config/flags.ts";
import type { Command } from "./command.ts";
import { CONNECTION_OPTIONS, type Option, optionsOf } from "./command-line.ts";
import { COMMANDS } from "./commands.ts";

const PROGRAM = "diminuendo concordance";

const EXIT_CODES = [
  ["0", "done"],
  ["1", "rejected; the message says why"],
  ["2", "the entry does not exist, or has another version than requested"],
  ["64", "invalid command line"],
  ["69", "no node could be reached"],
  ["75", "the outcome of the write is unknown: read the entry to find out"],
] as const;

/** Output of `--help`. */
export const HELP = `Usage: ${PROGRAM} [settings]                run a node
       ${PROGRAM} COMMAND [arguments]       use a cluster; see COMMAND --help

Commands:
${rows(COMMANDS.map((command) => [usageOf(command), command.summary]))}

Options of commands that use a cluster:
${optionRows(CONNECTION_OPTIONS)}

Settings of a node (flag or variable):
${Object.values<Setting>(SETTINGS)
  .map(({ flag, variable, value, help }) => `  ${flag}${value === undefined ? "" : ` ${value}`} (${variable})\n      ${help}`)
  .join("\n")}

Exit codes of commands:
${rows(EXIT_CODES)}
`;

/** Output of `COMMAND --help`. */
export function helpOf(command: Command): string {
  const { summary, details } = command;
  const about = details === undefined ? summary : `${summary}\n${details}`;
  return `Usage: ${PROGRAM} ${usageOf(command)} [options]\n\n${about}\n\n${optionRows(optionsOf(command))}\n`;
}

function usageOf({ name, arguments: names }: Command): string {
  return [name, ...names].join(" ");
}

function optionRows(options: readonly Option[]): string {
  return rows(options.map(({ flag, value, help }) => [value === undefined ? flag : `${flag} ${value}`, help]));
}

/** Formats two columns. */
function rows(cells: readonly (readonly [string, string])[]): string {
  const width = Math.max(...cells.map(([first]) => first.length));
  return cells.map(([first, second]) => `  ${first.padEnd(width)}  ${second}`).join("\n");
}
