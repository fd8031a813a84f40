import { inByteOrder, rowSecurity, SCOPE, TENANT } from "./scopes.ts";

/** Secures the table `search_NAME`, and creates the view `tenant_search_NAME`. See `scopedToTenant`. */
function scoped(name: string): string {
  return `${rowSecurity(`search_${name}`, "tenant_id")}
    ALTER TABLE search_${name} ALTER tenant_id SET (n_distinct = 1);
    CREATE VIEW tenant_search_${name} WITH (security_invoker) AS SELECT * FROM search_${name} WHERE tenant_id = (SELECT ${SCOPE});`;
}

/** The search indexes of all tenants. The first four tables extend those of `features/search/sqlite/index-file.ts`. */
export const SEARCH_TABLES = inByteOrder(`
  CREATE TABLE search_progress (
    ${TENANT} PRIMARY KEY,
    format integer NOT NULL,
    sequence bigint NOT NULL DEFAULT 0,
    entry_id text,
    is_settled boolean NOT NULL DEFAULT false,
    -- The highest IDs so far.
    last_document bigint NOT NULL DEFAULT 0,
    last_word bigint NOT NULL DEFAULT 0,
    -- The gateway that is between two steps, and the end of the last step.
    writer uuid,
    written_at timestamptz NOT NULL DEFAULT now(),
    -- The documents up to the ID "embedded" have a vector of the model.
    model text NOT NULL DEFAULT '',
    embedded bigint NOT NULL DEFAULT 0,
    -- Null once the vectors of other models are removed.
    model_changed_at timestamptz,
    -- The gateway that waits for the model, and since when.
    embedder uuid,
    embedded_at timestamptz NOT NULL DEFAULT now()
  ) WITH (fillfactor = 50);
  ${scoped("progress")}

  CREATE TABLE search_pending (${TENANT}, source text, position bigint NOT NULL, PRIMARY KEY (tenant_id, source));
  CREATE INDEX search_pending_in_order ON search_pending (tenant_id, position, source);
  ${scoped("pending")}

  CREATE TABLE search_sessions (${TENANT}, source text, seq bigint NOT NULL, stamp text NOT NULL, PRIMARY KEY (tenant_id, source));
  ${scoped("sessions")}

  CREATE TABLE search_documents (
    ${TENANT}, id bigint, source text NOT NULL, type text NOT NULL, subject text NOT NULL, seq bigint NOT NULL, time bigint NOT NULL,
    audience text NOT NULL, "agentType" text, "projectId" text, "userId" text, "turnId" text, role text,
    -- SHA-256 of the input of the embedding model; null if the document gets no vector.
    hash text,
    title text NOT NULL, "text" text NOT NULL,
    -- All terms, and those of the name, between spaces. Phrases are looked for in them.
    words text NOT NULL, names text,
    PRIMARY KEY (tenant_id, id)
  );
  ALTER TABLE search_documents ALTER "text" SET COMPRESSION lz4, ALTER words SET COMPRESSION lz4;
  CREATE INDEX search_documents_by_source ON search_documents (source, tenant_id, seq);
  CREATE INDEX search_documents_by_hash ON search_documents (hash, tenant_id, id) WHERE hash IS NOT NULL;
  CREATE INDEX search_documents_by_time ON search_documents (tenant_id, time) INCLUDE (id);
  ${scoped("documents")}

  CREATE TABLE search_vocabulary (${TENANT}, term text, id bigint NOT NULL, uses bigint NOT NULL, PRIMARY KEY (tenant_id, term));
  CREATE INDEX search_vocabulary_by_id ON search_vocabulary (id, tenant_id);
  ${scoped("vocabulary")}

  -- The inverted index: for a block of IDs, the offsets of those that have a term.
  CREATE TABLE search_postings (
    ${TENANT}, place text, block integer, term text, offsets smallint[] NOT NULL,
    PRIMARY KEY (tenant_id, place, block, term)
  ) WITH (toast_tuple_target = 8160);
  ${scoped("postings")}

  CREATE TABLE search_vectors (
    ${TENANT}, hash text, model text,
    -- The first document with the hash, which orders equal distances.
    document bigint NOT NULL,
    -- Set when a document with the hash is removed, until the others have been looked for.
    may_be_unused boolean NOT NULL DEFAULT false,
    -- Null if the model has rejected the input.
    signs bit varying, bytes bytea,
    PRIMARY KEY (hash, tenant_id, model)
  );
  CREATE INDEX search_vectors_signs ON search_vectors (tenant_id, model) INCLUDE (document, hash, signs);
  CREATE INDEX search_vectors_unused ON search_vectors (tenant_id) WHERE may_be_unused;
  ${scoped("vectors")}
`);
