import { SCOPE_SETTING } from "./scopes.ts";

/** Tables that order the transactions of registries. */
export const COMMIT_TABLES = `
  -- One row for each tenant that has or had a registry, and one for the platform. A transaction locks it before its first statement.
  CREATE TABLE registries (
    tenant_id text COLLATE "C" PRIMARY KEY,
    is_purged boolean NOT NULL DEFAULT false,
    created_at timestamptz NOT NULL DEFAULT now()
  );

  -- The last commit in each lane of a gateway. A gateway that has lost the answer repeats the commit, and gets this result.
  CREATE TABLE commits (
    gateway uuid,
    lane text,
    serial bigint NOT NULL,
    result text,
    PRIMARY KEY (gateway, lane)
  ) WITH (fillfactor = 30);
`;

/** Characters of statements at which a backend discards its plans. Filters of requests can be combined to any number of statements. */
const MAX_PREPARED_LENGTH = 300_000;

/**
 * `run_statements` runs `StatementCall`s in a scope, together or not at all. Returns JSON: for each statement its rows or the number of
 * changed rows, or else a `TransferredError`. An error of the server, as opposed to one of the statements, fails the whole transaction.
 *
 * A backend prepares a statement when it first misses it, so this works behind a pooler, too. Plans are kept while tables grow, so they
 * must use indexes even for tables that are still small: as in SQLite, each is a nest of loops over indexes.
 */
const RUN_STATEMENTS = `
  CREATE FUNCTION run_statements(scope text, calls jsonb, texts text) RETURNS text LANGUAGE plpgsql
  SET plan_cache_mode = force_generic_plan SET jit = off
  SET enable_seqscan = off SET enable_bitmapscan = off SET enable_hashjoin = off SET enable_mergejoin = off SET enable_material = off AS $$
  DECLARE
    is_missing boolean := false;
    missing text;
    one jsonb;
    command text;
    changed bigint;
    affected bigint;
    result text;
    results text[];
  BEGIN
    scope := set_config('${SCOPE_SETTING}', scope, true);
    LOOP
      changed := 0;
      results := '{}';
      BEGIN
        IF is_missing THEN
          IF (SELECT sum(length(statement)) FROM pg_prepared_statements WHERE from_sql) > ${MAX_PREPARED_LENGTH} THEN
            FOR missing IN SELECT name FROM pg_prepared_statements WHERE from_sql LOOP EXECUTE format('DEALLOCATE %I', missing); END LOOP;
          END IF;
          FOR missing IN SELECT value ->> 'name' FROM jsonb_array_elements(calls) EXCEPT SELECT name FROM pg_prepared_statements LOOP
            EXECUTE format('PREPARE %I (bigint) AS %s', missing, texts::jsonb ->> missing);
          END LOOP;
          missing := NULL;
        END IF;
        FOR place IN 0 .. jsonb_array_length(calls) - 1 LOOP
          one := calls -> place;
          command := format('EXECUTE %I (%s%s)', one ->> 'name', changed, one ->> 'literals');
          IF one ->> 'kind' = 'write' THEN
            EXECUTE command;
            GET DIAGNOSTICS affected = ROW_COUNT;
            result := affected;
          ELSE
            EXECUTE command INTO affected, result;
          END IF;
          IF one ->> 'kind' <> 'read' THEN changed := affected; END IF;
          IF affected <> (one ->> 'expected')::bigint THEN
            RAISE 'Statement % changed % rows instead of %.', place + 1, affected, one ->> 'expected';
          END IF;
          results := results || coalesce(result, '[]');
        END LOOP;
        RETURN '[' || array_to_string(results, ',') || ']';
      EXCEPTION
        WHEN invalid_sql_statement_name THEN
          IF is_missing THEN RAISE; END IF;
          is_missing := true;
        WHEN raise_exception THEN
          RETURN json_build_object('failure', 'condition', 'message', SQLERRM);
        WHEN OTHERS THEN
          IF SQLSTATE ~ '^(08|25|40|42501|53|55P03|57|58)' THEN RAISE; END IF;
          missing := left(texts::jsonb ->> coalesce(missing, one ->> 'name'), 200);
          RETURN json_build_object('failure', 'failed', 'message', format('%s: %s: %s', SQLSTATE, SQLERRM, missing));
      END;
    END LOOP;
  END $$;`;

/**
 * `commit_changes` makes the changes of a gateway once, and adds the entries of those that succeed to the table `changes`. Returns a
 * `CommitResult` as JSON. The calling statement holds the fence.
 *
 * Scopes are locked in their order, so that commits cannot deadlock, and before any statement takes its snapshot. The number of the row in
 * `changes` is taken last, because readers of later rows wait for this transaction from then on.
 */
const COMMIT_CHANGES = `
  CREATE FUNCTION commit_changes(writer uuid, in_lane text, with_serial bigint, batch jsonb, texts text) RETURNS text
  LANGUAGE plpgsql STRICT SET enable_seqscan = off SET jit = off AS $$
  DECLARE
    scopes jsonb := batch -> 'scopes';
    parts jsonb := batch -> 'parts';
    earlier commits;
    scope text;
    was_purged boolean;
    purged text[] := '{}';
    part jsonb;
    outcome text;
    outcomes text[] := '{}';
    entries text[];
    added bigint;
  BEGIN
    LOOP
      SELECT * INTO earlier FROM commits WHERE gateway = writer AND lane = in_lane FOR UPDATE;
      EXIT WHEN FOUND;
      INSERT INTO commits VALUES (writer, in_lane, 0) ON CONFLICT DO NOTHING;
    END LOOP;
    IF earlier.serial >= with_serial THEN RETURN earlier.result; END IF;

    FOR place IN 0 .. jsonb_array_length(scopes) - 1 LOOP
      scope := scopes ->> place;
      LOOP
        SELECT is_purged INTO was_purged FROM registries WHERE tenant_id = scope FOR NO KEY UPDATE;
        EXIT WHEN FOUND;
        INSERT INTO registries (tenant_id) VALUES (scope) ON CONFLICT DO NOTHING;
        CONTINUE WHEN NOT FOUND;
        PERFORM set_config('${SCOPE_SETTING}', scope, true);
        INSERT INTO file_totals (files, bytes) VALUES (0, 0);
      END LOOP;
      IF was_purged THEN purged := purged || scope; END IF;
    END LOOP;

    FOR place IN 0 .. jsonb_array_length(parts) - 1 LOOP
      part := parts -> place;
      outcome := CASE
        WHEN NOT part ? 'scope' THEN '[]'
        WHEN part ->> 'scope' = ANY (purged) THEN '{"failure": "failed", "message": "The tenant was purged."}'
        ELSE run_statements(part ->> 'scope', part -> 'calls', texts) END;
      outcomes := outcomes || outcome;
      IF part ? 'entry' AND starts_with(outcome, '[') THEN entries := entries || (part ->> 'entry'); END IF;
    END LOOP;

    IF entries IS NOT NULL THEN
      INSERT INTO changes (gateway, serial, body) VALUES (writer, with_serial, '[' || array_to_string(entries, ',') || ']')
      RETURNING number INTO added;
    END IF;
    outcome := format('{"number": %s, "outcomes": [%s]}', coalesce(added::text, 'null'), array_to_string(outcomes, ','));
    UPDATE commits SET serial = with_serial, result = outcome WHERE gateway = writer AND lane = in_lane;
    RETURN outcome;
  END $$;`;

export const COMMIT_FUNCTIONS = [RUN_STATEMENTS, COMMIT_CHANGES].join("\n");

/**
 * Keeps the transactions that follow the snapshots beside them; a cluster without data keeps neither table. An older gateway that has
 * checked the version just before fails without the column `snapshot`. `changes` is never empty, so that a gateway has a row to start from.
 */
export const CHANGES_AS_NOTIFICATIONS = `
  CREATE TABLE snapshot_changes (number bigint PRIMARY KEY, body text NOT NULL);
  INSERT INTO snapshot_changes
    SELECT snapshot, '[{"kind":"snapshot","state":' || snapshot_state || '}]' FROM cluster WHERE snapshot > 0
    UNION ALL SELECT number, body FROM changes, cluster WHERE number > snapshot AND body IS NOT NULL;
  DO $$ BEGIN IF NOT EXISTS (SELECT FROM snapshot_changes) THEN DROP TABLE snapshots, snapshot_changes; END IF; END $$;
  ALTER TABLE cluster DROP snapshot, DROP snapshot_state;
  DELETE FROM changes;
  INSERT INTO changes DEFAULT VALUES;
  ALTER TABLE changes DROP CONSTRAINT changes_gateway_serial_key;
`;
