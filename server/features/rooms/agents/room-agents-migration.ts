/** Table of the agents in rooms, in the registry of a tenant. */
export const ROOM_AGENT_TABLES = {
  database: "registry",
  version: 13,
  part: 3,
  sql: `
  -- Progress of an agent in a room. The definition of the room decides which agents it has.
  CREATE TABLE room_agents (
    -- Of the room. A room that is deleted and created again has another log.
    log_id TEXT NOT NULL,
    agent_type TEXT NOT NULL,
    -- The log of this epoch was read up to read_seq, for the events with these names, as JSON.
    epoch TEXT NOT NULL,
    read_seq INTEGER NOT NULL,
    names TEXT NOT NULL,
    -- Events that wait for the next turn, as JSON.
    backlog TEXT NOT NULL,
    -- Start of the last turn.
    turn_at INTEGER NOT NULL DEFAULT 0,
    -- Job of the turn that has not ended, with its events as JSON; null if there is none.
    turn_job TEXT,
    turn_events TEXT,
    -- Session of the agent, and the user for whom it was created; null before the first turn.
    session_id TEXT,
    session_user TEXT,
    -- Failure of the last turn, as JSON; null if it has not failed.
    error TEXT,
    PRIMARY KEY (log_id, agent_type)
  ) STRICT;`,
} as const;

/** Column for the turns and credits that visitors have used of an agent on their last day, as JSON. */
export const VISITOR_USE_COLUMN = {
  database: "registry",
  version: 31,
  sql: "ALTER TABLE room_agents ADD COLUMN visitor_use TEXT;",
} as const;
