import type { Flag, RestClient } from "#sdk";
import { command } from "../../command.ts";
import { CommandError, UsageError } from "../../errors.ts";
import { listing } from "../../output.ts";
import { oneLine } from "../../style.ts";

const TEXT_LENGTH = 200;

export const COMMANDS = [
  command({
    name: "flags list",
    about: "for operators: list the flags of the gateway",
    example: "diminuendo flags list",
    async run({ rest }) {
      const { flags } = (await rest.flags.read()).body;
      return listing(
        flags,
        ["NAME", "PERCENTAGE", "ON FOR", "OFF FOR", "DESCRIPTION"],
        flagRow,
        "No flags. Create one with: diminuendo flags set",
      );
    },
  }),
  command({
    name: "flags set",
    about: "create or change a flag",
    example: "diminuendo flags set new-editor --percentage 25 --on acme",
    details: "Omitted options stay unchanged. A new flag is off for all tenants.",
    arguments: [{ name: "NAME" }],
    options: {
      percentage: { value: "NUMBER", about: "share of the tenants for which it is on, from 0 to 100" },
      on: { value: "TENANT", about: "tenant for which it is always on; repeat it for several", multiple: true },
      off: { value: "TENANT", about: "tenant for which it is always off; repeat it for several", multiple: true },
      reset: { value: "TENANT", about: "tenant that follows the percentage again; repeat it for several", multiple: true },
      description: { value: "TEXT", about: "purpose of the flag" },
    },
    async run({ args: [name], options, rest }) {
      const [percentage, description] = [percentageOf(options.percentage), options.description];
      const { on, off } = options;
      const named = new Set([...on, ...off, ...options.reset]);
      const unnamed = (tenantIds: readonly string[] = []) => tenantIds.filter((tenantId) => !named.has(tenantId));
      const flags = await change(rest, name, (before) => ({
        name,
        percentage: percentage ?? before?.percentage ?? 0,
        description: description ?? before?.description ?? "",
        onFor: [...unnamed(before?.onFor), ...on],
        offFor: [...unnamed(before?.offFor), ...off],
      }));
      const flag = flags.find((other) => other.name === name);
      return { json: flag, note: `The flag ${name} is on for ${flag?.percentage} % of the tenants${exceptionsOf(flag)}.` };
    },
  }),
  command({
    name: "flags delete",
    about: "delete a flag",
    example: "diminuendo flags delete new-editor",
    arguments: [{ name: "NAME" }],
    async run({ args: [name], rest }) {
      await change(rest, name, (before) => {
        if (before === undefined) throw new CommandError(`There is no flag ${name}. List them with: diminuendo flags list`);
        return null;
      });
      return { json: { name, deleted: true }, note: `Deleted the flag ${name}.` };
    },
  }),
  command({
    name: "flags enabled",
    about: "print the flags that are on for your tenant",
    example: "diminuendo flags enabled",
    async run({ rest }) {
      const { flags } = (await rest.flags.readEnabled()).body;
      if (flags.length === 0) return { json: flags, note: "No flag is on." };
      return { json: flags, text: flags.join("\n") };
    },
  }),
];

/** Replaces one flag, unless somebody else changes the flags meanwhile. Returns all flags. @param next returns null to delete it */
async function change(client: RestClient, name: string, next: (before: Flag | undefined) => Flag | null): Promise<Flag[]> {
  const { body, etag } = await client.flags.read();
  const flag = next(body.flags.find((other) => other.name === name));
  const flags = [...(flag === null ? [] : [flag]), ...body.flags.filter((other) => other.name !== name)];
  return (await client.flags.write({ ifMatch: etag ?? "*", body: { flags } })).body.flags;
}

/** @throws UsageError */
function percentageOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const percentage = Number(/^(\d+(?:\.\d+)?)%?$/.exec(text)?.[1]);
  if (!(percentage <= 100)) throw new UsageError("--percentage must be a number from 0 to 100.");
  return percentage;
}

function exceptionsOf({ onFor, offFor }: Pick<Flag, "onFor" | "offFor"> = {}): string {
  return `${onFor === undefined ? "" : `; always on for ${onFor.join(", ")}`}${offFor === undefined ? "" : `; always off for ${offFor.join(", ")}`}`;
}

function flagRow({ name, percentage, onFor = ["-"], offFor = ["-"], description = "" }: Flag): string[] {
  return [name, String(percentage), onFor.join(" "), offFor.join(" "), oneLine(description, TEXT_LENGTH)];
}
