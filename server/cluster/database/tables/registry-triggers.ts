/** Returns a trigger that runs after each changed row. */
export function trigger(name: string, event: string, condition: string, body: string): string {
  return `
    CREATE FUNCTION ${name}() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN ${body}; RETURN NULL; END $$;
    CREATE TRIGGER ${name} AFTER ${event} FOR EACH ROW WHEN (${condition}) EXECUTE FUNCTION ${name}();`;
}

const ADD_TO_SUM = "ON CONFLICT (tenant_id, period, user_id) DO UPDATE SET amount = credit_sums.amount + excluded.amount";

/** Counts an amount for the day and the month of a turn, for the tenant and for the user. */
const spend = (amount: string): string => `
  INSERT INTO credit_sums (period, user_id, amount)
  SELECT to_char(to_timestamp(new.turn_time / 1000) AT TIME ZONE 'UTC', pattern), owner, ${amount}
  FROM unnest(ARRAY['YYYY-MM-DD', 'YYYY-MM']) AS pattern, unnest(ARRAY['', nullif(new.user_id, '')]) AS owner
  WHERE new.turn_time IS NOT NULL AND owner IS NOT NULL ${ADD_TO_SUM}`;

const BALANCE = `INSERT INTO credit_sums (period, user_id, amount) VALUES ('', '', new.amount) ${ADD_TO_SUM}`;

const HOLD = `
  INSERT INTO credit_holds VALUES (new.session_id, new.turn_id, new.user_id, new.turn_time, -new.amount)
  ON CONFLICT (tenant_id, session_id, turn_id) DO UPDATE SET amount = credit_holds.amount + excluded.amount;
  DELETE FROM credit_holds WHERE session_id = new.session_id AND turn_id = new.turn_id AND amount = 0`;

const IN_LANE = "old.lane IS NOT NULL AND old.ended_at IS NULL";
const NEXT_IN_LANE = `
  UPDATE jobs SET run_at = planned_at
  WHERE number = (SELECT min(number) FROM jobs WHERE lane = old.lane AND ended_at IS NULL) AND run_at IS NULL AND state <> 'running'`;

const countFile = (row: "new" | "old", sign: "+" | "-"): string => `
  UPDATE file_totals SET files = files ${sign} 1, bytes = bytes ${sign} ${row}.size
  WHERE ${row}.is_counted = 1 AND ${row}.deleted_at IS NULL AND ${row}.expires_at IS NULL`;
const FILE_CHANGE = "UPDATE OF size, is_counted, deleted_at, expires_at ON registry_files";

const KEEP_PRIVATE = `
  INSERT INTO deleted_private_sessions VALUES (old.id, old.created_by)
  ON CONFLICT (tenant_id, id) DO UPDATE SET created_by = excluded.created_by`;

/** The triggers of a registry in SQLite, with the same names. They change the rows of the transaction's tenant. */
export const REGISTRY_TRIGGERS = [
  trigger("credit_ledger_sums", "INSERT ON registry_credit_ledger", "true", `${BALANCE}; ${spend("-new.amount")}`),
  trigger("credit_ledger_holds", "INSERT ON registry_credit_ledger", "new.kind IN ('reservation', 'release')", HOLD),
  trigger("uncharged_turns_added", "INSERT ON registry_uncharged_turns", "true", spend("new.amount")),
  trigger(
    "uncharged_turns_changed",
    "UPDATE OF amount ON registry_uncharged_turns",
    "new.amount <> old.amount",
    spend("new.amount - old.amount"),
  ),
  trigger("jobs_end", "UPDATE OF ended_at ON registry_jobs", `${IN_LANE} AND new.ended_at IS NOT NULL`, NEXT_IN_LANE),
  trigger("jobs_removal", "DELETE ON registry_jobs", IN_LANE, NEXT_IN_LANE),
  trigger("files_added", "INSERT ON registry_files", "true", countFile("new", "+")),
  trigger("files_changed", FILE_CHANGE, "true", `${countFile("old", "-")}; ${countFile("new", "+")}`),
  trigger("files_removed", "DELETE ON registry_files", "true", countFile("old", "-")),
  trigger("used_file_deleted", "DELETE ON registry_files", "true", "DELETE FROM file_uses WHERE file_id = old.id"),
  trigger("private_session_deleted", "DELETE ON registry_sessions", "old.visibility = 'private'", KEEP_PRIVATE),
].join("\n");
