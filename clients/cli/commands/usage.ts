import type { RestClient, UsageItem } from "../../typescript/src/index.ts";
import type { CommandLine } from "../command-line.ts";
import { EXIT, type ExitCode } from "../exit-codes.ts";
import { columns, print, printJson } from "../output.ts";
import { oneLine } from "../style.ts";
import { restClient } from "./rest-client.ts";

type Query = Parameters<RestClient["billing"]["usage"]>[0] & object;

const NAME_LENGTH = 60;

export async function usage(line: CommandLine): Promise<ExitCode> {
  const by = (line.text("by") ?? "day") as NonNullable<Query["by"]>;
  const [from, to] = [line.text("from"), line.text("to")];
  const found: UsageItem[] = [];
  const query = { by, limit: 200, ...(from === undefined ? {} : { from }), ...(to === undefined ? {} : { to }) };
  for await (const item of restClient(line).billing.usage(query)) found.push(item);
  const hasUncharged = found.some(({ unchargedCredits }) => unchargedCredits !== undefined);
  const headings = [by.toUpperCase(), "TURNS", "TOKENS IN", "CACHED", "TOKENS OUT", "CREDITS", ...(hasUncharged ? ["UNCHARGED"] : [])];
  const rows = found.map(({ key, name, turns, inputTokens, cachedInputTokens, outputTokens, credits, unchargedCredits = "0" }) => [
    oneLine(name ?? key, NAME_LENGTH) || "-",
    ...[turns, inputTokens, cachedInputTokens, outputTokens].map(String),
    credits,
    ...(hasUncharged ? [unchargedCredits] : []),
  ]);
  if (line.has("json")) printJson(found);
  else print(columns([headings, ...rows], process.stdout.columns));
  return EXIT.done;
}
