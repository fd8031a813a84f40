import type { AuditEntry, RestClient } from "../../typescript/src/index.ts";
import { UsageError } from "../arguments.ts";
import { type AuditColumns, auditHeading, auditLine, columnsFor } from "../audit-lines.ts";
import type { CommandLine } from "../command-line.ts";
import { EXIT, type ExitCode } from "../exit-codes.ts";
import { print, printBody, styleOf } from "../output.ts";
import { timeOf } from "../time-option.ts";
import { restClient } from "./rest-client.ts";

const DEFAULT_LIMIT = 50;
/** Number of earlier entries that `--follow` begins with. */
const FOLLOWED = 10;
const PAGE = 200;

type Filter = Pick<Parameters<RestClient["audit"]["list"]>[0] & object, "type" | "subject" | "actor" | "search" | "from" | "to">;

export async function audit(line: CommandLine): Promise<ExitCode> {
  const filter = filterOf(line, Date.now());
  const rest = restClient(line);
  if (line.has("csv")) {
    if (line.has("json") || line.has("follow") || line.count("limit") !== undefined) {
      throw new UsageError("--csv prints all entries. Omit --json, --follow and --limit.");
    }
    await printBody((await rest.audit.export({ ...filter, format: "csv" })).body);
    return EXIT.done;
  }
  if (line.has("follow")) return follow(rest, filter, line);
  // Scripts get everything that they ask for.
  const limit = line.count("limit") ?? (line.has("json") ? Number.POSITIVE_INFINITY : DEFAULT_LIMIT);
  if (line.has("json")) {
    for await (const entry of newest(rest, filter, limit)) await printEntry(entry);
    return EXIT.done;
  }
  const entries: AuditEntry[] = [];
  for await (const entry of newest(rest, filter, limit + 1)) entries.push(entry);
  printTable(entries.slice(0, limit));
  if (entries.length > limit) process.stderr.write(`There are older entries. Show more with --limit, or all with --csv or --json.\n`);
  return EXIT.done;
}

async function* newest(rest: RestClient, filter: Filter, limit: number): AsyncGenerator<AuditEntry> {
  let count = 0;
  for await (const entry of rest.audit.list({ ...filter, limit: Math.min(limit, PAGE) })) {
    yield entry;
    if (++count === limit) return;
  }
}

/** Prints the latest entries, the newest last, and then new ones until the process ends. */
async function follow(rest: RestClient, filter: Filter, line: CommandLine): Promise<ExitCode> {
  if (filter.to !== undefined) throw new UsageError("--follow prints new entries. Omit --to.");
  // Read first, so that the stream begins before the first entry that the list lacks.
  const [last] = (await rest.audit.list({ limit: 1 })).body.items;
  const entries: AuditEntry[] = [];
  for await (const entry of newest(rest, filter, line.count("limit") ?? FOLLOWED)) entries.unshift(entry);
  const columns = columnsFor(entries, process.stdout.columns);
  if (line.has("json")) for (const entry of entries) await printEntry(entry);
  else printTable(entries, columns);
  if (process.stderr.isTTY) process.stderr.write("Waiting for new entries. Press Ctrl-C to exit.\n");
  const { from, to, ...conditions } = filter;
  for await (const entry of rest.followAudit({ ...conditions, after: entries.at(-1) ?? last ?? 0 })) {
    if (line.has("json")) await printEntry(entry);
    else print(auditLine(entry, columns, styleOf(process.stdout)));
  }
  return EXIT.done;
}

function printTable(entries: readonly AuditEntry[], columns: AuditColumns = columnsFor(entries, process.stdout.columns)): void {
  if (entries.length === 0) {
    process.stderr.write("No entries.\n");
    return;
  }
  const style = styleOf(process.stdout);
  print([auditHeading(columns), ...entries.map((entry) => auditLine(entry, columns, style))].join("\n"));
}

/** Prints an entry as a line of JSON. Waits for a slow reader, as there may be many. */
async function printEntry(entry: AuditEntry): Promise<void> {
  if (process.stdout.write(`${JSON.stringify(entry)}\n`)) return;
  await new Promise((resolve) => process.stdout.once("drain", resolve));
}

/** @throws UsageError */
function filterOf(line: CommandLine, now: number): Filter {
  const actor = line.text("actor");
  const values = {
    type: line.texts("type").join(",") || undefined,
    subject: line.text("subject"),
    actor: actor === undefined || actor === "system" || actor.includes(":") ? actor : `user:${actor}`,
    search: line.text("search"),
    from: timeOf("from", line.text("from"), now),
    to: timeOf("to", line.text("to"), now),
  };
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined));
}
