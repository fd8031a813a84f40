import { mkdir, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { parseArgs } from "node:util";
import { baseUrlOf, namedToken, UsageError } from "../options.ts";
import { readSpec } from "../spec/spec.ts";
import { prefixOf, withoutPrefix } from "../wire/prefix.ts";
import { portableObservations } from "./portable.ts";
import { RecordingProxy } from "./relay/proxy.ts";
import type { Observed } from "./relay/recording.ts";
import { Recording } from "./relay/recording.ts";
import { traceText } from "./trace-text.ts";

const RECORD_USAGE = `Usage: diminuendo-conformance record --to URL --out FILE.ndjson [options]

Records the conversation between clients and a server as a trace that can be replayed. It listens on a loopback port and prints
its address; let the client connect there instead of to the server. Press Ctrl-C to write the trace.

  --to URL                server, for example http://127.0.0.1:8080: a gateway or a Concordance node
  --out FILE              file for the trace
  --listen PORT           port to listen on; by default any free one
  --connections N         stop after this number of connections has ended
  --trace SENTENCE        subject of the trace
  --covers ID,ID          requirements that hold if the trace passes
  --with TEXT             names and versions of the recorded client and agent
  --portable              keep only the core's messages on /ws, and what every server must answer
  --token [NAME=]TOKEN    identity of a token, if the server does not report it: owner (the default), viewer, full, …
  --help                  show this help
`;

/** Runs `diminuendo-conformance record` and returns the exit status. @throws UsageError */
export async function record(args: readonly string[]): Promise<number> {
  const options = readRecordOptions(args);
  if (options === null) {
    process.stdout.write(RECORD_USAGE);
    return 0;
  }
  await mkdir(dirname(options.out), { recursive: true });
  const observed = await recorded(options);
  if ((options.isPortable ? portableObservations(observed) : observed).length === 0) {
    process.stderr.write("Nothing was recorded, so no trace was written.\n");
    return 1;
  }
  const text = traceText(await readSpec(), observed, options);
  await writeFile(options.out, text);
  process.stdout.write(`${options.out}: ${text.trimEnd().split("\n").length - 1} steps\n`);
  return 0;
}

/** Records until the process is interrupted, or until `connections` connections have ended. */
async function recorded({ to, port, connections }: RecordOptions): Promise<Observed[]> {
  const { promise: over, resolve } = Promise.withResolvers<void>();
  const recording = new Recording((ended) => ended === connections && resolve());
  const proxy = await RecordingProxy.start({ to, port, recording });
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => resolve());
  process.stdout.write(`Recording ${to} on ${proxy.url}. Press Ctrl-C to write the trace.\n`);
  await over;
  // Copy first: `end()` cuts the open connections, which neither side did.
  const copy = JSON.stringify(recording.observed);
  await proxy.end();
  const prefix = prefixOf(to);
  return JSON.parse(copy, (_name, value) => (typeof value === "string" ? withoutPrefix(value, prefix) : value));
}

/** Options of `record`. */
interface RecordOptions {
  to: string;
  out: string;
  port: number;
  connections: number | null;
  trace: string;
  covers: string[];
  recordedWith: string | undefined;
  isPortable: boolean;
  /** Names of identities by token. */
  identities: Map<string, string>;
}

/** Parses the arguments after `record`; returns null for `--help`. @throws UsageError */
function readRecordOptions(args: readonly string[]): RecordOptions | null {
  const {
    to,
    out,
    listen = "0",
    connections,
    trace = "A recorded conversation.",
    covers = "",
    with: recordedWith,
    portable = false,
    token = [],
    help,
  } = parseRecordArguments(args);
  if (help) return null;
  if (to === undefined) throw new UsageError("Missing --to, the address of the server to record.");
  if (out === undefined) throw new UsageError("Missing --out, the file for the trace.");
  return {
    to: baseUrlOf(to),
    out,
    port: parseWholeNumber("--listen", listen),
    connections: connections === undefined ? null : parseWholeNumber("--connections", connections),
    trace,
    covers: covers.split(",").filter((id) => id !== ""),
    recordedWith,
    isPortable: portable,
    identities: new Map(token.map(namedToken).map(([name, value]) => [value, name])),
  };
}

function parseRecordArguments(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      options: {
        to: { type: "string" },
        out: { type: "string" },
        listen: { type: "string" },
        connections: { type: "string" },
        trace: { type: "string" },
        covers: { type: "string" },
        with: { type: "string" },
        portable: { type: "boolean" },
        token: { type: "string", multiple: true },
        help: { type: "boolean", short: "h" },
      },
    }).values;
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error));
  }
}

function parseWholeNumber(name: string, text: string): number {
  if (!/^\d{1,5}$/.test(text)) throw new UsageError(`${name} must be a number with at most five digits.`);
  return Number(text);
}
