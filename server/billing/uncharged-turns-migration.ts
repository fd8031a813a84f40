/** Adds a change of the row `new` to the sums of its day and month, for its tenant and its user. */
function addToSums(amount: string): string {
  return `INSERT INTO credit_sums (period, user_id, amount)
    SELECT strftime(pattern, new.turn_time / 1000, 'unixepoch'), owner, ${amount}
    FROM (SELECT '%Y-%m-%d' AS pattern UNION ALL SELECT '%Y-%m'), (SELECT '' AS owner UNION SELECT new.user_id) WHERE TRUE
    ON CONFLICT DO UPDATE SET amount = amount + excluded.amount;`;
}

/** Table of the turns that count against budgets without being charged, in the registry of a tenant. */
export const UNCHARGED_TURN_TABLES = {
  database: "registry",
  version: 14,
  sql: `
  -- Turns with a price that were accepted before the tenant's first grant. They have no entries in the ledger.
  CREATE TABLE uncharged_turns (
    session_id TEXT NOT NULL,
    turn_id TEXT NOT NULL,
    user_id TEXT NOT NULL,
    -- Time of the first reservation, which decides in which day and month the turn counts.
    turn_time INTEGER NOT NULL,
    -- In millionths of a credit: the reservation while the turn is open, then its cost.
    amount INTEGER NOT NULL,
    is_open INTEGER NOT NULL DEFAULT 1,
    PRIMARY KEY (session_id, turn_id)
  ) STRICT, WITHOUT ROWID;
  CREATE INDEX uncharged_turns_open ON uncharged_turns (session_id) WHERE is_open = 1;

  CREATE TRIGGER uncharged_turns_added AFTER INSERT ON uncharged_turns BEGIN
    ${addToSums("new.amount")}
  END;
  CREATE TRIGGER uncharged_turns_changed AFTER UPDATE OF amount ON uncharged_turns BEGIN
    ${addToSums("new.amount - old.amount")}
  END;

  -- In millionths of a credit.
  ALTER TABLE usage ADD COLUMN uncharged_credits INTEGER NOT NULL DEFAULT 0;`,
} as const;
