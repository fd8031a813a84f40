import type { RestClient } from "#sdk";
import type { Option } from "./arguments.ts";
import type { Command } from "./command.ts";
import { type CommandLine, hasDefaultSession } from "./command-line.ts";
import { isConfirmed, isInteractive } from "./confirmation.ts";
import { CommandError } from "./errors.ts";
import { defaultSession, findSession, isIdPrefix, matchingSessions } from "./session-reference.ts";

/** Returns a command line that has the whole ID of each session, also of an omitted one. @throws UsageError, CommandError */
export async function withSessionIds(rest: RestClient, command: Command, line: CommandLine): Promise<CommandLine> {
  const { options, arguments: known = [] } = command;
  const resolved = async (definition: Pick<Option, "isSession"> | undefined, value: unknown): Promise<unknown> => {
    if (Array.isArray(value)) return Promise.all(value.map((each) => resolved(definition, each)));
    return definition?.isSession && typeof value === "string" && value !== "" ? findSession(rest, value) : value;
  };
  const given = isInteractive() && hasDefaultSession(known) ? await withDefaultSession(rest, command, line) : line.args;
  const args = await Promise.all(given.map((value, index) => resolved(known[index] ?? known.at(-1), value)));
  const values = Object.entries(line.options).map(async ([name, value]) => [name, await resolved(options[name], value)]);
  return { args, options: Object.fromEntries(await Promise.all(values)) } as CommandLine;
}

async function withDefaultSession(rest: RestClient, command: Command, line: CommandLine): Promise<readonly string[]> {
  const { name, arguments: known = [], confirmsDefault } = command;
  const [first = "", ...others] = line.args;
  if (first !== "") {
    // In `files list src`, the word is the next argument unless it names a session.
    const hasRoom = others.at(-1) === "" || known[1]?.isRest;
    if (!hasRoom || isIdPrefix(first) || (await matchingSessions(rest, first)).length > 0) return line.args;
    if (others.at(-1) === "") others.pop();
    others.unshift(first);
  }
  const args = [await defaultSession(rest), ...others];
  const asks = confirmsDefault === true || confirmsDefault?.({ ...line, args });
  if (asks && !(await isConfirmed(`Run "${name}" on this session?`))) throw new CommandError("Nothing was changed.");
  return args;
}
