import type { Flag } from "../../typescript/src/index.ts";
import { UsageError } from "../arguments.ts";
import type { CommandLine } from "../command-line.ts";
import { EXIT, type ExitCode } from "../exit-codes.ts";
import { CommandError } from "../failure.ts";
import { columns, print, printJson } from "../output.ts";
import { oneLine } from "../style.ts";
import { restClient } from "./rest-client.ts";

const TEXT_LENGTH = 200;

export async function list(line: CommandLine): Promise<ExitCode> {
  const { flags } = (await restClient(line).flags.read()).body;
  if (line.has("json")) printJson(flags);
  else if (flags.length === 0) process.stderr.write("No flags. Create one with: diminuendo flags set\n");
  else print(columns([["NAME", "PERCENTAGE", "ON FOR", "OFF FOR", "DESCRIPTION"], ...flags.map(rowOf)], process.stdout.columns));
  return EXIT.done;
}

export async function set(line: CommandLine): Promise<ExitCode> {
  const name = line.argument(0);
  const [percentage, description] = [percentageOf(line), line.text("description")];
  const [on, off] = [line.texts("on"), line.texts("off")];
  const named = new Set([...on, ...off, ...line.texts("reset")]);
  const unnamed = (tenantIds: readonly string[] = []) => tenantIds.filter((tenantId) => !named.has(tenantId));
  const flags = await change(line, name, (before) => ({
    name,
    percentage: percentage ?? before?.percentage ?? 0,
    description: description ?? before?.description ?? "",
    onFor: [...unnamed(before?.onFor), ...on],
    offFor: [...unnamed(before?.offFor), ...off],
  }));
  const flag = flags.find((other) => other.name === name);
  if (line.has("json")) printJson(flag);
  else process.stderr.write(`The flag ${name} is on for ${flag?.percentage} % of the tenants${exceptionsOf(flag)}.\n`);
  return EXIT.done;
}

export async function deleteFlag(line: CommandLine): Promise<ExitCode> {
  const name = line.argument(0);
  await change(line, name, (before) => {
    if (before === undefined) throw new CommandError(`There is no flag ${name}. List them with: diminuendo flags list`);
    return null;
  });
  if (line.has("json")) printJson({ name, deleted: true });
  else process.stderr.write(`Deleted the flag ${name}.\n`);
  return EXIT.done;
}

export async function enabled(line: CommandLine): Promise<ExitCode> {
  const { flags } = (await restClient(line).flags.readEnabled()).body;
  if (line.has("json")) printJson(flags);
  else if (flags.length === 0) process.stderr.write("No flag is on.\n");
  else print(flags.join("\n"));
  return EXIT.done;
}

/** Replaces one flag, unless somebody else changes the flags meanwhile. Returns all flags. @param next returns null to delete it */
async function change(line: CommandLine, name: string, next: (before: Flag | undefined) => Flag | null): Promise<Flag[]> {
  const client = restClient(line);
  const { body, etag } = await client.flags.read();
  const flag = next(body.flags.find((other) => other.name === name));
  const flags = [...(flag === null ? [] : [flag]), ...body.flags.filter((other) => other.name !== name)];
  return (await client.flags.write({ ifMatch: etag ?? "*", body: { flags } })).body.flags;
}

/** @throws UsageError */
function percentageOf(line: CommandLine): number | undefined {
  const text = line.text("percentage");
  if (text === undefined) return undefined;
  const percentage = Number(/^(\d+(?:\.\d+)?)%?$/.exec(text)?.[1]);
  if (!(percentage <= 100)) throw new UsageError("--percentage must be a number from 0 to 100.");
  return percentage;
}

function exceptionsOf({ onFor, offFor }: Pick<Flag, "onFor" | "offFor"> = {}): string {
  return `${onFor === undefined ? "" : `; always on for ${onFor.join(", ")}`}${offFor === undefined ? "" : `; always off for ${offFor.join(", ")}`}`;
}

function rowOf({ name, percentage, onFor = ["-"], offFor = ["-"], description = "" }: Flag): string[] {
  return [name, String(percentage), onFor.join(" "), offFor.join(" "), oneLine(description, TEXT_LENGTH)];
}
