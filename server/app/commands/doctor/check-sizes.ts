import { existsSync, lstatSync, readdirSync } from "node:fs";
import type { Config } from "../../../core/config/environment.ts";
import { sizeText } from "../../../core/config/sizes.ts";
import type { Finding } from "../../../core/observability/finding.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { namesIn } from "../../../core/util/files.ts";
import { READ_EPOCHS } from "../../../sessions/session-store.ts";
import { withDatabase } from "../backup/database-copies.ts";
import { pathBytes, toBytePath } from "../backup/entry.ts";

/** IDs of the sessions of each tenant. */
type SessionIds = ReadonlyMap<string, readonly string[]>;

/** A line of a list, with the bytes by which it is sorted. */
interface Sized {
  readonly bytes: number;
  readonly label: string;
}

/** Number of tenants, and of sessions, that are listed. */
const LISTED = 10;
/** Time after which no further folder is measured, in ms. */
const MEASURE_MS = 60_000;

/** Lists the largest tenants and sessions. Sessions appear by ID, because their names may be private. */
export async function checkSizes({ dataDir, cluster }: Pick<Config, "dataDir" | "cluster">, withinMs = MEASURE_MS): Promise<Finding[]> {
  const layout = new Layout(cluster?.filesDir ?? dataDir);
  if (![layout.sessions, layout.tenants].some(existsSync)) return [];
  try {
    const sessionIds = await (cluster === null
      ? localSessionIds(layout)
      : (await import("../../../cluster/operators/session-ids.ts")).readSessionIds(cluster));
    return measure(layout, sessionIds, performance.now() + withinMs);
  } catch (error) {
    return [{ check: "sizes", status: "warning", message: `The sizes of sessions are unknown: ${(error as Error).message}` }];
  }
}

async function localSessionIds(layout: Layout): Promise<SessionIds> {
  const tenantIds = (await namesIn(layout.tenants)).filter((tenantId) => existsSync(layout.registry(tenantId)));
  const read = (tenantId: string) => withDatabase(layout.registry(tenantId), (registry) => registry.prepare(READ_EPOCHS).pluck().all());
  return new Map(tenantIds.map((tenantId) => [tenantId, read(tenantId) as string[]]));
}

function measure(layout: Layout, sessionIds: SessionIds, deadline: number): Finding[] {
  const tenants: Sized[] = [];
  const sessions: Sized[] = [];
  const sizeOf = (folder: string | null) => (folder === null ? 0 : diskUse(folder, deadline));
  for (const [tenantId, ids] of sessionIds) {
    let ofSessions = 0;
    for (const id of ids) {
      const bytes = sizeOf(layout.session(id)) + sizeOf(layout.separateWorkspace(id));
      sessions.push({ bytes, label: `${id} of ${tenantId}` });
      ofSessions += bytes;
    }
    const [caches, other] = [sizeOf(layout.tenantCaches(tenantId)), sizeOf(layout.tenantFiles(tenantId))];
    const label = `${tenantId}: sessions ${sizeText(ofSessions)}, package caches ${sizeText(caches)}, mirrors and other data ${sizeText(other)}`;
    tenants.push({ bytes: ofSessions + caches + other, label });
  }
  const findings = [...largest("tenants", tenants), ...largest("sessions", sessions)];
  if (performance.now() < deadline) return findings;
  const message = "Measuring took too long, so these sizes are incomplete.";
  return [...findings, { check: "sizes", status: "warning", message, remedy: `Run du on ${layout.sessions}.` }];
}

function largest(noun: string, all: readonly Sized[]): Finding[] {
  const listed = all.toSorted((left, right) => right.bytes - left.bytes).slice(0, LISTED);
  const lines = listed.map(({ bytes, label }) => `\n  ${sizeText(bytes).padStart(10)}  ${label}`);
  return lines.length === 0 ? [] : [{ check: "sizes", status: "ok", message: `Largest ${noun}:${lines.join("")}` }];
}

/** Returns the bytes that a folder takes on its disk. Follows no links in it, and divides a file among its hard links. */
function diskUse(folder: string, deadline: number): number {
  let bytes = 0;
  // The folder itself may be a link to another disk.
  const pending = [toBytePath(`${folder}/.`)];
  for (let path = pending.pop(); path !== undefined && performance.now() < deadline; path = pending.pop()) {
    try {
      const facts = lstatSync(pathBytes(path));
      bytes += (facts.blocks * 512) / (facts.isFile() ? facts.nlink || 1 : 1);
      if (facts.isDirectory()) for (const name of readdirSync(pathBytes(path), "latin1")) pending.push(`${path}/${name}`);
    } catch {
      // An agent has removed the entry, or made it unreadable.
    }
  }
  return bytes;
}
