import type { LedgerEntry } from "../../typescript/src/index.ts";
import { UsageError } from "../arguments.ts";
import type { CommandLine } from "../command-line.ts";
import { EXIT, type ExitCode } from "../exit-codes.ts";
import { columns, print, printBody, printJson } from "../output.ts";
import { oneLine } from "../style.ts";
import { restClient } from "./rest-client.ts";

const DEFAULT_LIMIT = 50;
const PAGE = 200;
const NOTE_LENGTH = 60;

export async function balance(line: CommandLine): Promise<ExitCode> {
  const { body } = await restClient(line).billing.balance();
  if (line.has("json")) printJson(body);
  else if (body.charged) print(`${body.available} credits, and ${body.reserved} reserved for turns that run or wait`);
  else print("Turns are not charged, because the tenant was never granted credits. Limits apply all the same.");
  return EXIT.done;
}

/** Prints grants and spending. Reservations are only in the CSV: they cancel out. */
export async function ledger(line: CommandLine): Promise<ExitCode> {
  const rest = restClient(line);
  if (line.has("csv")) {
    if (line.has("json") || line.count("limit") !== undefined) throw new UsageError("--csv prints all entries. Omit --json and --limit.");
    await printBody((await rest.billing.export()).body);
    return EXIT.done;
  }
  const limit = line.count("limit") ?? DEFAULT_LIMIT;
  const found: LedgerEntry[] = [];
  for await (const entry of rest.billing.ledger({ limit: PAGE })) {
    if (entry.kind === "grant" || entry.kind === "spending") found.push(entry);
    if (found.length === limit) break;
  }
  const rows = found.map(({ createdAt, kind, amount, userId = "", sessionId = "", note = "" }) => [
    createdAt.slice(0, 19).replace("T", " "),
    kind,
    amount,
    oneLine(userId, NOTE_LENGTH),
    oneLine(note === "" ? sessionId : note, NOTE_LENGTH),
  ]);
  if (line.has("json")) printJson(found);
  else print(columns([["TIME (UTC)", "KIND", "CREDITS", "USER", "FOR"], ...rows], process.stdout.columns));
  return EXIT.done;
}

export async function grant(line: CommandLine): Promise<ExitCode> {
  const note = line.text("note");
  const { body } = await restClient(line).billing.grant({ body: { amount: line.argument(0), ...(note === undefined ? {} : { note }) } });
  if (line.has("json")) printJson(body);
  else process.stderr.write(`Granted ${body.amount} credits.\n`);
  return EXIT.done;
}
