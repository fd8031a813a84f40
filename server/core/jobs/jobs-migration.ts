/** Releases the job that is now the first of a lane. */
const releaseNext = (lane: string) => `
    UPDATE jobs SET run_at = planned_at
    WHERE number = (SELECT min(number) FROM jobs WHERE lane = ${lane} AND ended_at IS NULL) AND run_at IS NULL AND state <> 'running';`;

/** Tables of jobs and of the readers of the journal, in the registry of a tenant. */
export const JOB_TABLES = {
  database: "registry",
  version: 12,
  part: 1,
  sql: `
  -- Work that the gateway does later, or again.
  CREATE TABLE jobs (
    -- In the order in which they were added.
    number INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    type TEXT NOT NULL,
    -- queued, running, done, failed (tried again at run_at), dead, cancelled
    state TEXT NOT NULL DEFAULT 'queued',
    -- 0 high, 1 normal, 2 low
    priority INTEGER NOT NULL,
    -- Time for which the job was added.
    planned_at INTEGER NOT NULL,
    -- Time of the next attempt. Null while there is none: the job runs, has ended, or waits for an earlier one of its lane.
    run_at INTEGER,
    -- Jobs of a lane run one after the other.
    lane TEXT,
    -- Only one job of a type with this key is open at a time.
    dedupe_key TEXT,
    -- As JSON.
    input TEXT NOT NULL,
    -- User on whose behalf the job runs; null if there is none.
    user_id TEXT,
    attempt INTEGER NOT NULL DEFAULT 0,
    -- Identifies the process and the query that took the job; null unless it runs.
    owner TEXT,
    progress REAL NOT NULL DEFAULT 0,
    message TEXT,
    -- Of the last attempt.
    error TEXT,
    created_at INTEGER NOT NULL,
    started_at INTEGER,
    ended_at INTEGER,
    -- How often the dead job was tried again without anybody asking for it, and when it is next.
    revivals INTEGER NOT NULL DEFAULT 0,
    revive_at INTEGER
  ) STRICT;
  -- Each index that a change touches adds a page to the write-ahead log, so there are none for jobs that run.
  CREATE INDEX jobs_due ON jobs (priority, run_at) WHERE run_at IS NOT NULL;
  CREATE INDEX jobs_to_revive ON jobs (revive_at) WHERE revive_at IS NOT NULL;
  CREATE UNIQUE INDEX jobs_once ON jobs (type, dedupe_key) WHERE dedupe_key IS NOT NULL AND ended_at IS NULL;
  CREATE INDEX jobs_in_lane ON jobs (lane, number) WHERE lane IS NOT NULL AND ended_at IS NULL;
  CREATE INDEX jobs_given_up ON jobs (state, number) WHERE state IN ('dead', 'cancelled');
  CREATE INDEX jobs_ended ON jobs (ended_at) WHERE ended_at IS NOT NULL;

  CREATE TRIGGER jobs_end AFTER UPDATE OF ended_at ON jobs
  WHEN new.lane IS NOT NULL AND new.ended_at IS NOT NULL AND old.ended_at IS NULL BEGIN ${releaseNext("new.lane")}
  END;
  CREATE TRIGGER jobs_removal AFTER DELETE ON jobs WHEN old.lane IS NOT NULL AND old.ended_at IS NULL BEGIN ${releaseNext("old.lane")}
  END;

  -- Parts of the gateway that read the journal, and the last entry that each has read. One without a row begins with the first entry.
  CREATE TABLE journal_readers (
    name TEXT PRIMARY KEY,
    sequence INTEGER NOT NULL
  ) STRICT, WITHOUT ROWID;
  -- What happened before there were readers concerns none of them.
  INSERT INTO journal_readers (name, sequence)
  SELECT column1, max(sequence) FROM journal, (VALUES ('automations'), ('notifications'), ('webhooks')) GROUP BY column1;
`,
} as const;
