import type { ChangeNotification } from "../../core/storage/change-notifications.ts";
import type { SqlValue, Statement } from "../../core/storage/requests.ts";

/*
 * Gateways of versions without notifications recognize a statement by its text, and read its parameters by position. This file
 * translates in both directions, so that they can share a cluster with this version. Never edit a text. Delete the file once no
 * supported version needs it.
 */

interface LegacyStatement {
  readonly text: string;
  /** The part of a statement that is compared with the text; all of it by default. */
  readonly part?: "start" | "end";
  readonly notification: (params: readonly SqlValue[]) => ChangeNotification | undefined;
}

const due = () => ({ type: "job.due" }) as const;
const cancelled = () => ({ type: "job.cancelled" }) as const;
const attemptEnded = () => ({ type: "job.attempt_ended" }) as const;
const integrationChanged = ([name]: readonly SqlValue[]) => ({ type: "integration.changed", name: String(name) }) as const;

/** The first one that matches a statement counts. */
export const LEGACY_STATEMENTS: readonly LegacyStatement[] = [
  {
    text: "INSERT INTO journal (id, type, subject, time, actor, correlation_id, address, data, change",
    part: "start",
    notification: ([, type, subject, , , , , data]) => ({
      type: "journal.entry_added",
      entryType: String(type),
      subject: String(subject),
      data: String(data),
    }),
  },
  {
    text: `
  INSERT INTO jobs (id, type, priority, planned_at, run_at, lane, dedupe_key, input, user_id, created_at)
  VALUES (?, ?, ?, ?, CASE WHEN EXISTS (SELECT 1 FROM jobs WHERE lane = ? AND ended_at IS NULL) THEN NULL ELSE ? END, ?, ?, ?, ?, ?)
  ON CONFLICT DO NOTHING`,
    notification: ([, , , runAt]) => ({ type: "job.added", runAt: Number(runAt) }),
  },
  {
    text: `
  UPDATE jobs SET planned_at = max(?, coalesce(started_at + 1, 0)), run_at = CASE WHEN run_at IS NULL THEN NULL ELSE ? END
  WHERE type = ? AND dedupe_key BETWEEN ? AND ? AND ended_at IS NULL`,
    notification: due,
  },
  {
    text: "UPDATE jobs SET attempt = 0, planned_at = ?, run_at = CASE WHEN run_at IS NULL THEN NULL ELSE ? END WHERE id = ? AND state = ? AND attempt = ?",
    notification: due,
  },
  {
    text: `
  UPDATE jobs SET state = 'queued', attempt = 0, revivals = 0, revive_at = NULL, ended_at = NULL, progress = 0, message = NULL,
    planned_at = ?, run_at = CASE WHEN EXISTS (SELECT 1 FROM jobs AS other WHERE other.lane = jobs.lane AND other.ended_at IS NULL AND other.number <> jobs.number) THEN NULL ELSE ? END WHERE id = ? AND state = ? AND attempt = ?`,
    notification: due,
  },
  {
    text: `
  UPDATE jobs SET revive_at = ?, revivals = 0, attempt = 0
  WHERE state IN ('dead', 'cancelled') AND state = 'dead' AND type = ? AND (? IS NULL OR user_id = ?)`,
    notification: due,
  },
  {
    text: `
  UPDATE jobs SET state = 'cancelled', ended_at = ?, run_at = NULL, owner = NULL
  WHERE type = ? AND dedupe_key = ? AND ended_at IS NULL`,
    notification: cancelled,
  },
  {
    text: "UPDATE jobs SET state = 'cancelled', ended_at = ?, run_at = NULL, revive_at = NULL, owner = NULL WHERE id = ? AND state = ? AND attempt = ?",
    notification: cancelled,
  },
  {
    text: `
  UPDATE jobs SET state = 'queued', owner = NULL, attempt = attempt - (started_at < ?),
    run_at = ? + CASE WHEN started_at < ? OR attempt < 4 THEN 0 ELSE min(5000 << (attempt - 4), 3600000) END
  WHERE owner IS NOT NULL AND substr(owner, 1, instr(owner, '.') - 1) = ?`,
    notification: attemptEnded,
  },
  { text: "UPDATE jobs SET progress = ?, message = ? WHERE id = ? AND owner = ?", notification: () => undefined },
  { text: "WHERE id = ? AND owner = ?", part: "end", notification: attemptEnded },
  // Those versions find the following ones only as the first statement of a transaction.
  {
    text: `
  INSERT INTO journal_readers (name, sequence) VALUES (?, ?)
  ON CONFLICT DO UPDATE SET sequence = excluded.sequence WHERE sequence = ?`,
    notification: ([name, until, after]) => ({ type: "journal.read", reader: String(name), after: Number(after), until: Number(until) }),
  },
  {
    text: `UPDATE automation_steps SET status = ?, comment = ?, decided_by = ?, ended_at = ?
  WHERE run_id = ? AND place = ? AND status = 'waiting'`,
    notification: (params) => ({ type: "automation_step.decided", runId: String(params.at(-2)) }),
  },
  {
    text: `
  INSERT INTO integrations (name, settings, secrets, account, connected_by, connected_at, version) VALUES (?, ?, ?, ?, ?, ?, ?)
  ON CONFLICT DO UPDATE SET settings = excluded.settings, secrets = excluded.secrets, account = excluded.account,
    connected_by = excluded.connected_by, connected_at = excluded.connected_at, failure = NULL, failed_at = NULL,
    version = max(version + 1, excluded.version)`,
    notification: integrationChanged,
  },
  { text: "DELETE FROM integrations WHERE name = ?", notification: integrationChanged },
];

/** Each with a pattern that ignores white space. */
const PATTERNS = LEGACY_STATEMENTS.map((legacy) => {
  const tokens = (legacy.text.match(/\w+|\S/g) ?? []).map((token) => token.replace(/\W/, "\\$&")).join("\\s*");
  return { ...legacy, pattern: new RegExp(`${legacy.part === "end" ? "" : "^\\s*"}${tokens}${legacy.part === "start" ? "" : "\\s*$"}`) };
});

/** Formats a statement of this version so that earlier versions recognize it. Changes only white space. */
export function withLegacyText(statement: Statement): Statement {
  const legacy = PATTERNS.find(({ pattern }) => pattern.test(statement.sql));
  return legacy === undefined ? statement : { ...statement, sql: statement.sql.replace(legacy.pattern, legacy.text) };
}

/** Adds the notification that a statement of an earlier version lacks. */
export function withNotification(statement: Statement): Statement {
  if (statement.notification !== undefined) return statement;
  const notification = PATTERNS.find(({ pattern }) => pattern.test(statement.sql))?.notification(statement.params);
  return notification === undefined ? statement : { ...statement, notification };
}
