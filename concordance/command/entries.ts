import { buffer } from "node:stream/consumers";
import type { Consistency, Entry, SetOptions } from "#concordance-client";
import { parseExact } from "../../packages/json/exact-json.ts";
import type { Run, Terminal } from "./command.ts";
import { EXIT } from "./command.ts";
import { type CommandLine, UsageError } from "./command-line.ts";
import { withClient } from "./with-client.ts";

export const get: Run = (line, terminal) =>
  withClient(line, async (client) => {
    const [namespace, key] = [line.argument(0), line.argument(1)];
    const entry = await client.get(namespace, key, { consistency: consistencyOf(line) });
    if (entry === null) return reportMissing(namespace, key, terminal);
    await terminal.print(line.has("--json") ? JSON.stringify(entry) : formatValue(entry.value, line.has("--text")));
    return EXIT.DONE;
  });

export const set: Run = async (line, terminal) => {
  const [namespace, key] = [line.argument(0), line.argument(1)];
  const value = await readValue(line);
  const options: SetOptions = { cas: line.number("--cas"), ttlMs: line.number("--ttl-ms"), actor: line.text("--actor") };
  return withClient(line, async (client) => {
    const entry = await client.set(namespace, key, value, options);
    await terminal.print(line.has("--json") ? JSON.stringify(entry) : formatWritten(namespace, key, entry));
    return EXIT.DONE;
  });
};

export const remove: Run = (line, terminal) =>
  withClient(line, async (client) => {
    const [namespace, key] = [line.argument(0), line.argument(1)];
    const result = await client.delete(namespace, key, { cas: line.number("--cas"), actor: line.text("--actor") });
    if (line.has("--json")) await terminal.print(JSON.stringify(result));
    else if (result.deleted) await terminal.print(formatWritten(namespace, key, result));
    if (result.deleted) return EXIT.DONE;
    return reportMissing(namespace, key, terminal);
  });

export const list: Run = (line, terminal) =>
  withClient(line, async (client) => {
    const options = { prefix: line.text("--prefix"), consistency: consistencyOf(line) };
    for await (const entry of client.entries(line.argument(0), options)) {
      await terminal.print(line.has("--json") ? JSON.stringify(entry) : `${entry.key}\t${JSON.stringify(entry.value)}`);
    }
    return EXIT.DONE;
  });

export const namespaces: Run = (line, terminal) =>
  withClient(line, async (client) => {
    for await (const name of client.namespaces(line.arguments[0], { consistency: consistencyOf(line) })) {
      await terminal.print(line.has("--json") ? JSON.stringify(name) : name);
    }
    return EXIT.DONE;
  });

/** Each command is a new client, so only a linearizable read includes the writes of earlier commands. */
export function consistencyOf(line: CommandLine): Consistency {
  return line.has("--local") ? "local" : "linearizable";
}

function reportMissing(namespace: string, key: string, terminal: Terminal): number {
  terminal.printError(`The entry ${key} does not exist in ${namespace}.`);
  return EXIT.MISMATCH;
}

function formatWritten(namespace: string, key: string, { version, revision }: Pick<Entry, "version" | "revision">): string {
  return `${namespace} ${key}: version ${version}, revision ${revision}`;
}

/** @param asText print strings without quotes */
function formatValue(value: unknown, asText: boolean): string {
  return asText && typeof value === "string" ? value : JSON.stringify(value);
}

/** @throws UsageError if it is not valid JSON */
async function readValue(line: CommandLine): Promise<unknown> {
  const given = line.argument(2);
  const text = given === "-" ? (await buffer(process.stdin)).toString("utf8") : given;
  if (line.has("--text")) return text;
  try {
    return parseExact(text);
  } catch {
    throw new UsageError(`The value is not valid JSON. Quote a string, as in '"text"', or use --text.`);
  }
}
