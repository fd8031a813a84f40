import { rmSync } from "node:fs";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { type DurableEventBody, logHead, serializeDurable } from "../../../../generated/gateway/serializers.ts";
import { wellFormedJson } from "../../../../packages/event-log/well-formed-json.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { LogLoader } from "../../../core/storage/projections/log-loader.ts";
import { relinkKeptFiles } from "../../../files/workspace/kept-files.ts";
import type { SessionRecord } from "../../../sessions/session-record.ts";
import { type ReadTurn, trackTurn } from "../../../sessions/state/open-turn.ts";
import { TransferError } from "../transfer-error.ts";
import { logEnding } from "./log-ending.ts";

/** Limits on what is kept in memory of the open turn. A turn ends only after it has exceeded `turnBytes`. */
const [TURN_UNITS, OPEN_ITEMS] = [LIMITS.turnBytes + 2 * LIMITS.agentLineBytes, 5000];

/** Appends an event with its time in Unix milliseconds. */
export type AppendEvent = (event: DurableEventBody, ts: number) => void;

/** Location and identity of a session that is being built. */
export interface SessionDraft {
  /** Layout of the folder in which sessions wait until they are added. */
  readonly staging: Layout;
  readonly tenantId: string;
  readonly record: SessionRecord;
  /** ID by which the events link to stored files. */
  readonly originalId: string;
}

/**
 * Writes the database of an imported session. Removes the session's folder if that fails.
 *
 * @returns the record with the totals of the log
 */
export async function buildLog(draft: SessionDraft, write: (append: AppendEvent) => Promise<void> | void): Promise<SessionRecord> {
  const { staging, tenantId, record, originalId } = draft;
  const { id, epoch } = record;
  const log = new LogLoader(staging.sessionDatabase(id), { sessionId: id, tenantId, epoch });
  let openTurn: ReadTurn | null = null;
  let turnUnits = 0;
  let lastTs = 0;
  const append: AppendEvent = (event, ts) => {
    // Serialize it again: SQLite and clients must read what was validated, also if the text had a key twice.
    const json = wellFormedJson(serializeDurable(event, logHead(id, log.totals.lastSeq + 1, ts)));
    log.add(event, ts, originalId === id ? json : relinkKeptFiles(json, originalId, id));
    lastTs = ts;
    openTurn = trackTurn(openTurn, event);
    turnUnits = openTurn === null || event.type === "turn_started" ? 0 : turnUnits + json.length;
    if (turnUnits > TURN_UNITS) throw new TransferError(`A turn exceeds the maximum size of ${LIMITS.turnBytes} bytes.`);
    if (openTurn !== null && openTurn.requests.length + openTurn.work.toolCalls.length + openTurn.work.terminals.length > OPEN_ITEMS) {
      throw new TransferError(`A turn has more than ${OPEN_ITEMS} tool calls and requests that are open at the same time.`);
    }
  };
  try {
    await write(append);
    for (const event of logEnding(log.totals.status, openTurn)) append(event, lastTs);
    log.finish();
  } catch (error) {
    log.close();
    for (const path of staging.foldersOf(id)) rmSync(path, { recursive: true, force: true });
    throw error;
  }
  return { ...record, ...log.totals, updatedAt: Math.max(record.updatedAt, log.totals.updatedAt) };
}
