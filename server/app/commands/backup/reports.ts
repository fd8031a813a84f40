import { join } from "node:path";
import { KEY_VARIABLE_FILE, lossWithout } from "../../../core/storage/data-folder/folder-rules.ts";
import type { DataPlace, WrittenBackup } from "./back-up.ts";
import { displayPath } from "./entry.ts";
import type { Manifest, OutsidePart } from "./manifest.ts";
import type { OmittedKey } from "./prepare-data.ts";
import type { Restored } from "./restore.ts";

/** Output of a command. */
export interface Report {
  readonly text: string;
  /** Warnings and next steps for the operator. */
  readonly notes: readonly string[];
  readonly json: object;
  /** Whether data is missing that should be there. */
  readonly isIncomplete: boolean;
}

const LACKS: Readonly<Record<OutsidePart, string>> = {
  objects: "The archive does not have the uploaded files that are in the bucket.",
  configuration: "The archive does not have the configuration: settings, projects and the definitions of rooms.",
};
/** Number of changed files that are named. */
const NAMED_FILES = 5;

export function backupReport(file: string, { manifest, bytes, changed, unstored }: WrittenBackup): Report {
  const notes = [...keyNotes(manifest), ...lacking(manifest)];
  if (unstored.length > 0)
    notes.push(`The archive lacks the latest changes of these sessions, which report that after a restore: ${unstored.join(", ")}.`);
  if (changed.length > 0) {
    const names = changed.slice(0, NAMED_FILES).map(displayPath).join(", ");
    notes.push(`${counted(changed.length, "file")} changed while being read, and may be partly written: ${names}.`);
  }
  const text = `Wrote and verified ${file}: ${describeContent(manifest)}, ${(bytes / 2 ** 20).toFixed(1)} MiB.`;
  return { text, notes, json: { file, bytes, ...manifestSummary(manifest), notes }, isIncomplete: manifest.problems.length > 0 };
}

export function checkReport(file: string, manifest: Manifest): Report {
  const notes = [...keyNotes(manifest), ...lacking(manifest)];
  const text = `${file} is intact: ${describeContent(manifest)}, of ${manifest.createdAt}.`;
  return { text, notes, json: { file, ...manifestSummary(manifest), notes }, isIncomplete: manifest.problems.length > 0 };
}

/** @param hasKeyFile whether the restored folder has the value of `ENCRYPTION_KEYS` */
export function restoreReport(
  { dataDir, databaseUrl, transfer }: DataPlace,
  { manifest, keys, replaced, links }: Restored,
  hasKeyFile: boolean,
): Report {
  const notes = [...keys.flatMap(restoredKeyNote), ...lacking(manifest)];
  if (keys.some(({ path, state }) => state !== "kept" && path !== KEY_VARIABLE_FILE)) {
    notes.push(
      `If you have these keys, put them at their paths in ${transfer ? dataDir : "the data folder"}, and restore again with --replace.`,
    );
  }
  const keyFile = join(transfer ? dataDir : "", KEY_VARIABLE_FILE);
  if (hasKeyFile) notes.push(`Start the gateway with the ENCRYPTION_KEYS that are in ${keyFile}, and delete that file.`);
  if (links.length > 0) notes.push(`These were links, and now have their data in the data folder itself: ${links.join(", ")}.`);
  if (replaced !== null) notes.push(`What the folder had before is in ${replaced}. Delete it when you no longer need it.`);
  notes.push("Everybody has to sign in again. Members and API keys that were removed since the backup are back: remove them again.");
  notes.push("Landings and tasks that were open are held until somebody continues or stops them.");
  const ending =
    databaseUrl === undefined
      ? `${dataDir}. Start the gateway.`
      : `PostgreSQL and ${transfer ? "the bucket" : dataDir}. Start the gateways.`;
  const text = `Restored ${describeContent(manifest)}, of ${manifest.createdAt}, into ${ending}`;
  return { text, notes, json: { dataDir, ...manifestSummary(manifest), keys, replaced, notes }, isIncomplete: false };
}

function keyNotes({ includesKeys, omittedKeys }: Manifest): string[] {
  if (includesKeys) return ["The archive has the keys and is not encrypted. Whoever reads it can read all stored secrets."];
  const notes = Object.keys(omittedKeys).map((path) => `Without ${displayName(path)}, ${lossWithout(path)}.`);
  return notes.length === 0 ? [] : ["The archive has no keys. Keep them elsewhere, or make the backup with --include-keys.", ...notes];
}

function restoredKeyNote({ path, state }: OmittedKey): string[] {
  if (state === "kept") return [];
  if (path === KEY_VARIABLE_FILE) return [`Start the gateway with its earlier ENCRYPTION_KEYS. Otherwise, ${lossWithout(path)}.`];
  if (state === "missing") return [`${path} is neither in the archive nor in the data folder: ${lossWithout(path)}.`];
  return [`${path} in the data folder differs from that at the time of the backup. Unless it still has that key, ${lossWithout(path)}.`];
}

function lacking({ without, problems }: Manifest): string[] {
  return [...without.map((part) => LACKS[part]), ...(problems.length > 0 ? ["The backup is incomplete:", ...problems] : [])];
}

function displayName(path: string): string {
  return path === KEY_VARIABLE_FILE ? "ENCRYPTION_KEYS" : path;
}

function manifestSummary({ createdAt, gatewayVersion, tenants, sessions, includesKeys, without, problems }: Manifest): object {
  return { createdAt, gatewayVersion, tenants, sessions, includesKeys, without, problems };
}

function describeContent({ sessions, tenants }: Manifest): string {
  return `${counted(sessions, "session")} of ${counted(tenants, "tenant")}`;
}

export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}
