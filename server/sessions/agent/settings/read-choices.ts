import { readFile } from "node:fs/promises";
import type { Logger } from "../../../core/observability/logger.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import { replaceFile } from "../../../core/util/durable-files.ts";
import { upToDateQuery } from "../../history/history.ts";
import { addChoiceEvent, type ChoiceEvent, type Choices, NO_CHOICES } from "./chosen-settings.ts";

const PAGE_EVENTS = 250;
/** Number of events after which a new checkpoint is stored. */
export const CHECKPOINT_EVENTS = 1000;

const EVENTS = `
  SELECT json FROM events WHERE seq > ? AND seq <= ? AND type IN ('settings.updated', 'session_state', 'session_rewound')
  ORDER BY seq LIMIT ?`;

/** An event of a session's log. */
interface LogPosition {
  readonly epoch: string;
  readonly seq: number;
}

/** The choices as of an event. Only a cache: without it, the whole log is read. */
interface Checkpoint extends LogPosition {
  readonly choices: Choices;
}

/** Reads the choices of a session as of a committed event. Only the events after the last checkpoint are read. */
export async function readChoices(
  storage: Pick<Storage, "applyWal" | "query" | "layout">,
  sessionId: string,
  until: LogPosition,
  logger: Logger,
): Promise<Choices> {
  const path = storage.layout.settingsCheckpoint(sessionId);
  const stored = await readCheckpoint(path);
  const start = stored?.epoch === until.epoch && stored.seq <= until.seq ? stored : { seq: 0, choices: NO_CHOICES };
  const query = await upToDateQuery(storage, sessionId);
  let { seq, choices } = start;
  for (let hasMore = true; hasMore;) {
    const rows = await query<{ json: string }>(EVENTS, [seq, until.seq, PAGE_EVENTS]);
    for (const { json } of rows) {
      const event = JSON.parse(json) as ChoiceEvent;
      choices = addChoiceEvent(choices, event);
      seq = event.seq;
    }
    hasMore = rows.length === PAGE_EVENTS;
  }
  if (until.seq - start.seq >= CHECKPOINT_EVENTS) {
    const checkpoint: Checkpoint = { ...until, choices };
    await replaceFile(path, JSON.stringify(checkpoint)).catch((error: unknown) =>
      logger.warn({ error }, "storing a checkpoint of settings failed"),
    );
  }
  return choices;
}

/** Returns null if the file is missing or damaged. */
async function readCheckpoint(path: string): Promise<Checkpoint | null> {
  try {
    return JSON.parse(await readFile(path, "utf8")) as Checkpoint;
  } catch {
    return null;
  }
}
