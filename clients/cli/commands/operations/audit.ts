import type { AuditEntry, RestClient } from "#sdk";
import type { Options } from "../../arguments.ts";
import { command } from "../../command.ts";
import type { OptionValues } from "../../command-line.ts";
import { UsageError } from "../../errors.ts";
import { readTime } from "../../options/time-option.ts";
import { print, printBody, printEach, type Result, styleOf } from "../../output.ts";

const DEFAULT_LIMIT = 50;
/** Number of earlier entries that `--follow` begins with. */
const FOLLOWED = 10;
const PAGE = 200;

type AuditOptions = OptionValues<typeof AUDIT_OPTIONS>;
type Filter = Pick<Parameters<RestClient["audit"]["list"]>[0] & object, "type" | "subject" | "actor" | "search" | "from" | "to">;

const AUDIT_OPTIONS = {
  search: { value: "TEXT", about: "only entries that contain each word, for example a name" },
  type: { value: "TYPE", about: "only types that begin with this, for example member.; repeat it for several", multiple: true },
  subject: { value: "PATH", about: "only entries about this resource, for example members/jonas.brandt" },
  actor: { value: "USER", about: "only changes by this user, or for example by key:ID or system" },
  from: { value: "TIME", about: "earliest time, for example 2030-01-31 or 24h ago as 24h" },
  to: { value: "TIME", about: "time before which the entries were written" },
  limit: { value: "COUNT", about: "maximum number of entries (default: 50; with --json all)", isCount: true },
  follow: { short: "f", about: "print the latest entries, and then new ones until Ctrl-C" },
  csv: { about: "print all entries as CSV, the oldest first" },
  json: { about: "print JSON Lines" },
} as const satisfies Options;

export const COMMANDS = [
  command({
    name: "audit",
    about: "show who changed what",
    example: "diminuendo audit --search jonas --from 7d",
    details:
      "Prints the newest entries first. Times are UTC. Needs the permission audit:read. docs/guides/audit.md describes the entries and their types.",
    options: AUDIT_OPTIONS,
    async run({ options, rest }) {
      const filter = readFilter(options, Date.now());
      if (options.csv) {
        if (options.json || options.follow || options.limit !== undefined) {
          throw new UsageError("--csv prints all entries. Omit --json, --follow and --limit.");
        }
        await printBody((await rest.audit.export({ ...filter, format: "csv" })).body);
        return {};
      }
      if (options.follow) return follow(rest, filter, options);
      if (options.json) {
        // Scripts get everything that they ask for.
        for await (const entry of newest(rest, filter, options.limit ?? Number.POSITIVE_INFINITY)) await printEach(entry);
        return {};
      }
      const { limit = DEFAULT_LIMIT } = options;
      const entries = await Array.fromAsync(newest(rest, filter, limit + 1));
      await printTable(entries.slice(0, limit));
      return entries.length > limit ? { note: "There are older entries. Show more with --limit, or all with --csv or --json." } : {};
    },
  }),
];

async function* newest(rest: RestClient, filter: Filter, limit: number): AsyncGenerator<AuditEntry> {
  let count = 0;
  for await (const entry of rest.audit.list({ ...filter, limit: Math.min(limit, PAGE) })) {
    yield entry;
    if (++count === limit) return;
  }
}

/** Prints the latest entries, the newest last, and then new ones until the process ends. */
async function follow(rest: RestClient, filter: Filter, options: AuditOptions): Promise<Result> {
  if (filter.to !== undefined) throw new UsageError("--follow prints new entries. Omit --to.");
  // Read first, so that the stream begins before the first entry that the list lacks.
  const [last] = (await rest.audit.list({ limit: 1 })).body.items;
  const entries = (await Array.fromAsync(newest(rest, filter, options.limit ?? FOLLOWED))).reverse();
  const format = options.json ? undefined : await printTable(entries);
  if (options.json) for (const entry of entries) await printEach(entry);
  if (process.stderr.isTTY) process.stderr.write("Waiting for new entries. Press Ctrl-C to exit.\n");
  const { from, to, ...conditions } = filter;
  for await (const entry of rest.followAudit({ ...conditions, after: entries.at(-1) ?? last ?? 0 })) await printEach(entry, format);
  return {};
}

/** Prints entries as a table. Returns the function that formats further rows. */
async function printTable(entries: readonly AuditEntry[]): Promise<(entry: AuditEntry) => string> {
  const { auditHeading, auditLine, columnsFor } = await import("./audit-lines.ts");
  const [widths, style] = [columnsFor(entries, process.stdout.columns), styleOf(process.stdout)];
  const format = (entry: AuditEntry) => auditLine(entry, widths, style);
  if (entries.length === 0) process.stderr.write("No entries.\n");
  else print([auditHeading(widths), ...entries.map(format)].join("\n"));
  return format;
}

/** @throws UsageError */
function readFilter(options: AuditOptions, now: number): Filter {
  const { actor } = options;
  const values = {
    type: options.type.join(",") || undefined,
    subject: options.subject,
    actor: actor === undefined || actor === "system" || actor.includes(":") ? actor : `user:${actor}`,
    search: options.search,
    from: readTime("from", options.from, now),
    to: readTime("to", options.to, now),
  };
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined));
}
