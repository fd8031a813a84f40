import { existsSync } from "node:fs";
import type { Config } from "../../../core/config/environment.ts";
import { sizeText } from "../../../core/config/sizes.ts";
import type { Finding } from "../../../core/observability/finding.ts";
import { sessionBytes, sharedBytes, totalOf } from "../../../core/storage/data-folder/folder-sizes.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { READ_EPOCHS } from "../../../sessions/session-store.ts";
import { withDatabase } from "../backup/database-copies.ts";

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

function localSessionIds(layout: Layout): SessionIds {
  const read = (tenantId: string) => withDatabase(layout.registry(tenantId), (registry) => registry.prepare(READ_EPOCHS).pluck().all());
  return new Map(layout.tenantIds().map((tenantId) => [tenantId, read(tenantId) as string[]]));
}

function measure(layout: Layout, sessionIds: SessionIds, deadline: number): Finding[] {
  const tenants: Sized[] = [];
  const sessions: Sized[] = [];
  for (const [tenantId, ids] of sessionIds) {
    let ofSessions = 0;
    for (const id of ids) {
      const bytes = totalOf(sessionBytes(layout, id, deadline));
      sessions.push({ bytes, label: `${id} of ${tenantId}` });
      ofSessions += bytes;
    }
    const { caches, mirrors, other } = sharedBytes(layout, tenantId, deadline);
    const label = `${tenantId}: sessions ${sizeText(ofSessions)}, package caches ${sizeText(caches)}, mirrors and other data ${sizeText(mirrors + other)}`;
    tenants.push({ bytes: ofSessions + caches + mirrors + other, label });
  }
  const findings = [...largest("tenants", tenants), ...largest("sessions", sessions)];
  if (performance.now() < deadline) return findings;
  const message = "Measuring took too long, so these sizes are incomplete.";
  return [...findings, { check: "sizes", status: "warning", message, remedy: `Run du on ${layout.sessions}.` }];
}

function largest(noun: string, all: readonly Sized[]): Finding[] {
  // With a bucket, most sessions have nothing on this disk.
  const listed = all
    .filter(({ bytes }) => bytes > 0)
    .toSorted((left, right) => right.bytes - left.bytes)
    .slice(0, LISTED);
  const lines = listed.map(({ bytes, label }) => `\n  ${sizeText(bytes).padStart(10)}  ${label}`);
  return lines.length === 0 ? [] : [{ check: "sizes", status: "ok", message: `Largest ${noun} on this disk:${lines.join("")}` }];
}
