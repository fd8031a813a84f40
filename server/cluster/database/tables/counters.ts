/** Table of the counts of rate limits. It is unlogged: a count waits for neither disk nor standby, and a crash or failover empties it. */
export const COUNTER_TABLES = `
  CREATE UNLOGGED TABLE counters (
    -- A hash, so that the table holds no address and no user ID.
    key text COLLATE "C" PRIMARY KEY,
    count integer NOT NULL,
    -- End of the window, on the clock of the database.
    ends_at timestamptz NOT NULL
  ) WITH (fillfactor = 50);
`;
