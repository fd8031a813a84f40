import { mkdir, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { RECORD_USAGE, type RecordOptions, readRecordOptions } from "../command-line/record-options.ts";
import { readSpec } from "../spec/spec.ts";
import type { Observed } from "./relay/observed.ts";
import { RecordingProxy } from "./relay/proxy.ts";
import { Recording } from "./relay/recording.ts";
import { traceText } from "./trace-text.ts";

/** Runs `diminuendo-conformance record` and returns the exit status. @throws UsageError */
export async function record(args: readonly string[]): Promise<number> {
  const options = readRecordOptions(args);
  if (options === null) {
    process.stdout.write(RECORD_USAGE);
    return 0;
  }
  await mkdir(dirname(options.out), { recursive: true });
  const observed = await recorded(options);
  if (observed.length === 0) {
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
  const observed = [...recording.observed];
  await proxy.end();
  return observed;
}
