import type { LimitModel, ProtocolDocument } from "@diminuendo/typespec-protocol/model";
import { COMMANDS } from "../../clients/cli/commands.ts";
import { EXIT_MEANINGS } from "../../clients/cli/exit-codes.ts";
import { helpOf } from "../../clients/cli/help.ts";
import { VARIABLE_GROUPS, type VariableDefinition } from "../../server/core/config/variable-definitions.ts";
import { pascalCase } from "../../spec/protocol/src/emit/source-code.ts";
import { anchor, block, code, heading, link, page, table } from "./reference/markdown.ts";

/** Columns of the help texts on the page of commands. */
const HELP_WIDTH = 110;

/** Larger units for the units of the spec, largest first. */
const LARGER_UNITS: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  bytes: { GiB: 2 ** 30, MiB: 2 ** 20, KiB: 2 ** 10 },
  ms: { d: 86_400_000, h: 3_600_000, min: 60_000, s: 1000 },
};

/** Returns the generated pages of the manual, by path. */
export function emitManual(document: ProtocolDocument): Map<string, string> {
  return new Map([
    ["docs/reference/commands.md", generatedPage("clients/cli/", commands())],
    ["docs/reference/variables.md", generatedPage("server/core/config/variable-definitions.ts", variables())],
    ["docs/reference/limits.md", generatedPage("spec/", limits(document))],
  ]);
}

function generatedPage(source: string, parts: readonly string[]): string {
  return `${page(`<!-- Generated from ${source} by \`npm run generate\`. Do not edit. -->`, ...parts)}\n`;
}

function commands(): string[] {
  return [
    heading(1, "Commands"),
    "The help of each command of `diminuendo`. [Command line](../guides/command-line.md) shows how to connect, and how to use it in scripts.",
    table(
      ["command", "purpose"],
      COMMANDS.map(({ name, about }) => [link(code(name), `#${anchor(name)}`), about]),
    ),
    heading(2, "Exit codes"),
    table(
      ["exit code", "meaning"],
      EXIT_MEANINGS.map(([exitCode, meaning]) => [code(String(exitCode)), meaning]),
    ),
    ...COMMANDS.flatMap(({ name }) => [heading(2, name), block("text", helpOf(name, HELP_WIDTH).trimEnd())]),
  ];
}

function variables(): string[] {
  const row = ([name, variable]: [string, VariableDefinition]) => [
    code(name),
    variable.default === undefined ? (variable.ifUnset ?? "") : code(variable.default),
    variable.about,
  ];
  return [
    heading(1, "Environment variables"),
    "Environment variables configure the gateway. An invalid value stops it at startup with exit code 78; all problems are reported at once. [First deployment](../start/first-deployment.md) shows those that production needs.",
    ...Object.entries(VARIABLE_GROUPS).flatMap(([title, group]) => [
      heading(2, title),
      table(["variable", "default", "meaning"], Object.entries(group).map(row)),
    ]),
  ];
}

function limits({ protocols }: ProtocolDocument): string[] {
  return [
    heading(1, "Limits"),
    "The sizes, counts, timeouts and rate limits that the spec defines. Operators can change the [rate limits for REST](variables.md#rate-limits), and tenants can add [their own](../guides/access.md#rate-limits).",
    ...protocols
      .filter((protocol) => protocol.limits.length > 0)
      .flatMap((protocol) => [
        heading(2, pascalCase(protocol.name)),
        table(
          ["limit", "value", "meaning"],
          protocol.limits.map((limit) => [code(limit.name), readable(limit), limit.doc]),
        ),
      ]),
  ];
}

/** Formats a limit in the largest unit that divides it, like `16 MiB`. */
function readable({ value, unit }: LimitModel): string {
  const [name, size] = Object.entries(LARGER_UNITS[unit] ?? {}).find(([, size]) => value >= size && value % size === 0) ?? [unit, 1];
  return `${(value / size).toLocaleString("en-US")} ${name}`;
}
