/**
 * The configuration store.
 *
 * - `config_state`: one row. Each write locks it, so revisions are committed in order. `changes` and `bytes` are the size of the history
 * - `config_entries`: the last change of each key: an entry, or a tombstone without a value. `sort_key` is the key in UTF-16BE, the order
 *   of pages
 * - `config_changes`: the history, which has all changes after the revision `compacted_to`. `root` is the namespace of the tenant
 */
const TABLES = `
  CREATE TABLE config_state (
    id text NOT NULL, revision bigint NOT NULL, compacted_to bigint NOT NULL, clock bigint NOT NULL, changes bigint NOT NULL,
    bytes bigint NOT NULL, is_only boolean PRIMARY KEY DEFAULT true CHECK (is_only)
  );
  INSERT INTO config_state VALUES (gen_random_uuid(), 0, 0, 0, 0, 0);
  CREATE TABLE config_entries (
    namespace text COLLATE "C" NOT NULL, sort_key bytea NOT NULL, key text NOT NULL, value text, version bigint NOT NULL,
    revision bigint NOT NULL, position integer NOT NULL, updated_by text NOT NULL, updated_at bigint NOT NULL, expires_at bigint,
    PRIMARY KEY (namespace, sort_key)
  );
  CREATE INDEX config_entries_by_expiry ON config_entries (expires_at) WHERE expires_at IS NOT NULL;
  CREATE TABLE config_changes (
    revision bigint NOT NULL, position integer NOT NULL, op text NOT NULL, namespace text COLLATE "C" NOT NULL, key text NOT NULL,
    value text, version bigint NOT NULL, updated_by text NOT NULL, updated_at bigint NOT NULL, expires_at bigint, origin text,
    root text COLLATE "C" GENERATED ALWAYS AS (split_part(namespace, '/', 1)) STORED,
    PRIMARY KEY (revision, position)
  );
  CREATE INDEX config_changes_by_root ON config_changes (root, revision);
`;

/** Returns the time of the store in Unix milliseconds. It never decreases. */
const NOW = `
  CREATE FUNCTION config_now() RETURNS bigint LANGUAGE sql STABLE AS $$
    SELECT greatest(clock, floor(extract(epoch FROM statement_timestamp()) * 1000)::bigint) FROM config_state
  $$;
`;

/**
 * Lets entries expire, applies operations atomically, and shortens the history to its bounds. It is one statement, so that a gateway
 * that hangs cannot hold the lock. The arrays have an element for each operation. Returns `{revision, time, versions, deleted}`, or
 * `{conflict: {operation, currentVersion}}`.
 */
const WRITE = `
  CREATE FUNCTION config_write(
    ops text[], namespaces text[], keys text[], sort_keys bytea[], new_values text[], conditions bigint[], expiries bigint[],
    actor text, written_by text, most_changes bigint, most_bytes bigint
  ) RETURNS json LANGUAGE plpgsql SET jit = off AS $$
  DECLARE
    state config_state;
    stored config_entries;
    oldest bigint;
    added integer;
    size bigint;
    last_version bigint;
    is_present boolean;
    conflict json;
    versions bigint[] := '{}';
    deleted boolean[] := '{}';
  BEGIN
    SELECT * INTO state FROM config_state FOR UPDATE;
    state.clock := greatest(state.clock, floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint);

    WITH due AS (
      SELECT namespace, sort_key, row_number() OVER (ORDER BY expires_at, namespace, sort_key) - 1 AS place
      FROM config_entries WHERE expires_at <= state.clock
    ), expired AS (
      UPDATE config_entries AS entry SET value = NULL, version = entry.version + 1, revision = state.revision + 1, position = due.place,
        updated_by = 'concordance', updated_at = state.clock, expires_at = NULL
      FROM due WHERE (entry.namespace, entry.sort_key) = (due.namespace, due.sort_key) RETURNING entry.*
    )
    INSERT INTO config_changes SELECT revision, position, 'expire', namespace, key, NULL, version, updated_by, updated_at FROM expired;
    GET DIAGNOSTICS added = ROW_COUNT;
    state.revision := state.revision + sign(added)::integer;
    state.changes := state.changes + added;

    BEGIN
      added := 0;
      size := 0;
      FOR step IN 1 .. cardinality(ops) LOOP
        SELECT version, value IS NOT NULL INTO last_version, is_present
        FROM config_entries WHERE namespace = namespaces[step] AND sort_key = sort_keys[step];
        last_version := coalesce(last_version, 0);
        is_present := coalesce(is_present, false);
        IF conditions[step] <> last_version * is_present::integer THEN
          conflict := json_build_object('operation', step - 1, 'currentVersion', last_version * is_present::integer);
          RAISE SQLSTATE 'DC001';
        END IF;
        IF ops[step] = 'set' OR (ops[step] = 'delete' AND is_present) THEN
          last_version := last_version + 1;
          stored := (namespaces[step], sort_keys[step], keys[step], new_values[step], last_version, state.revision + 1, added, actor,
            state.clock, expiries[step]);
          INSERT INTO config_entries SELECT (stored).* ON CONFLICT (namespace, sort_key) DO UPDATE
          SET (value, version, revision, position, updated_by, updated_at, expires_at) =
            (stored.value, stored.version, stored.revision, stored.position, actor, state.clock, stored.expires_at);
          INSERT INTO config_changes VALUES (stored.revision, added, ops[step], stored.namespace, stored.key, stored.value, stored.version,
            actor, state.clock, stored.expires_at, written_by);
          added := added + 1;
          size := size + coalesce(octet_length(stored.value), 0);
        END IF;
        versions := versions || last_version;
        deleted := deleted || (ops[step] = 'delete' AND is_present);
      END LOOP;
      state.revision := state.revision + sign(added)::integer;
      state.changes := state.changes + added;
      state.bytes := state.bytes + size;
    EXCEPTION WHEN SQLSTATE 'DC001' THEN
      -- The operations are undone. Entries that have expired stay expired.
    END;

    WHILE state.changes > most_changes OR state.bytes > most_bytes LOOP
      SELECT min(revision) INTO oldest FROM config_changes;
      EXIT WHEN oldest IS NULL;
      WITH dropped AS (DELETE FROM config_changes WHERE revision = oldest RETURNING octet_length(value) AS length)
      SELECT state.changes - count(*), state.bytes - coalesce(sum(length), 0) INTO state.changes, state.bytes FROM dropped;
      state.compacted_to := greatest(state.compacted_to, oldest);
    END LOOP;

    UPDATE config_state SET (revision, compacted_to, clock, changes, bytes) =
      (state.revision, state.compacted_to, state.clock, state.changes, state.bytes);
    IF conflict IS NOT NULL THEN
      RETURN json_build_object('conflict', conflict);
    END IF;
    RETURN json_build_object('revision', state.revision, 'time', state.clock, 'versions', versions, 'deleted', deleted);
  END $$;
`;

/** Removes the entries, tombstones and history of a tenant's namespace and of those below it. */
const ERASE = `
  CREATE FUNCTION config_erase(erased text) RETURNS void LANGUAGE plpgsql AS $$
  BEGIN
    PERFORM FROM config_state FOR UPDATE;
    DELETE FROM config_entries WHERE namespace = erased OR (namespace >= erased || '/' AND namespace < erased || '0');
    WITH dropped AS (DELETE FROM config_changes WHERE root = erased RETURNING octet_length(value) AS length)
    UPDATE config_state SET (changes, bytes) = (SELECT changes - count(*), bytes - coalesce(sum(length), 0) FROM dropped);
  END $$;
`;

export const CONFIGURATION_TABLES = TABLES + NOW + WRITE + ERASE;
