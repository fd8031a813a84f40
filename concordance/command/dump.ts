import { createInterface } from "node:readline";
import { SCALARS } from "../../generated/concordance/scalars.ts";
import type { Change } from "../store/change.ts";
import type { MachineMeta } from "../store/kv-machine.ts";
import { replaceState } from "../store/state/restore.ts";
import { StateFolder } from "../store/state/state-folder.ts";
import type { Run } from "./command.ts";
import { EXIT } from "./command.ts";
import { createNode, newNodeOf } from "./new-node.ts";
import { withSingleNode } from "./stopped-node.ts";

/** First line of a dump. Each further line is a record. */
interface Head extends MachineMeta {
  readonly clusterId: string;
  /** Number of records. */
  readonly records: number;
}

const CLUSTER_ID = new RegExp(SCALARS.ClusterId.pattern);

export const dump: Run = (line, terminal) =>
  withSingleNode(line.required("--data-dir"), "dump", async ({ stored, machine }) => {
    const { revision, clock, compactedTo } = machine;
    const records = [...machine.records()];
    const head: Head = { clusterId: stored.contents.identity.cluster, revision, clock, compactedTo, records: records.length };
    for (const item of [head, ...records]) await terminal.print(lineOf(item));
    return EXIT.DONE;
  });

export const load: Run = async (line, terminal) => {
  const node = newNodeOf(line);
  const { head, records } = await readDump();
  const { clusterId, revision, clock, compactedTo } = head;
  await createNode(node, clusterId, () => {
    const saved = { index: 1, term: 1, membership: [{ id: node.nodeId, address: node.address, role: "voter" as const }] };
    replaceState(new StateFolder(node.folder), saved, { revision, clock, compactedTo }, records);
    return { saved };
  });
  await terminal.print(`Created node ${node.nodeId} in ${node.folder}: revision ${revision}, ${records.length} records.`);
  return EXIT.DONE;
};

/** Returns JSON without the characters that some readers take for the end of a line. */
function lineOf(item: object): string {
  return JSON.stringify(item).replaceAll("\u2028", "\\u2028").replaceAll("\u2029", "\\u2029");
}

/** Reads a dump from standard input. @throws Error if it is incomplete or not a dump */
async function readDump(): Promise<{ head: Head; records: Change[] }> {
  let head: Head | undefined;
  const records: Change[] = [];
  for await (const text of createInterface({ input: process.stdin })) {
    const item = parsed(text);
    if (head === undefined && isHead(item)) head = item;
    else if (head !== undefined && isRecord(item) && follows(item, records.at(-1)) && item.revision <= head.revision) records.push(item);
    else throw new Error(`Line ${head === undefined ? 1 : records.length + 2} of the input is not as "concordance dump" prints it.`);
  }
  if (head?.records !== records.length) throw new Error(`The input is not a complete dump: it ends after ${records.length} records.`);
  return { head, records };
}

function parsed(text: string): Record<string, unknown> {
  try {
    return JSON.parse(text) ?? {};
  } catch {
    // The caller names the line.
    return {};
  }
}

const isCount = (value: unknown) => Number.isSafeInteger(value) && (value as number) >= 0;
const isText = (value: unknown) => typeof value === "string" && value.isWellFormed();

function isHead(item: object): item is Head {
  const { clusterId, revision, clock, compactedTo, records } = item as Head;
  return (
    isText(clusterId) && CLUSTER_ID.test(clusterId) && [revision, clock, compactedTo, records].every(isCount) && compactedTo <= revision
  );
}

function isRecord(item: object): item is Change {
  const { op, namespace, key, value, version, revision, position, updatedBy, updatedAt, expiresAt } = item as Change;
  const hasValue = op === "set" ? isText(value) && isJson(value as string) : (op === "delete" || op === "expire") && value === null;
  const numbers = [version, revision, position, updatedAt, expiresAt === null ? 0 : expiresAt];
  return hasValue && [namespace, key, updatedBy].every(isText) && numbers.every(isCount);
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

function follows({ revision, position }: Change, before: Change | undefined): boolean {
  return before === undefined || revision > before.revision || (revision === before.revision && position > before.position);
}
