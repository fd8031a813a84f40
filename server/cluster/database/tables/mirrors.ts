/** Tables of the mirrors in a bucket. */
export const MIRROR_TABLES = `
  CREATE TABLE mirrors (
    -- A mirror that is removed and stored again has another ID.
    id uuid PRIMARY KEY,
    tenant_id text NOT NULL,
    name text NOT NULL,
    -- Changes with each write.
    version uuid NOT NULL,
    -- See MirrorRefs.
    refs jsonb NOT NULL,
    UNIQUE (tenant_id, name)
  );

  CREATE TABLE mirror_packs (
    position bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    tenant_id text NOT NULL,
    mirror_id uuid NOT NULL REFERENCES mirrors ON DELETE CASCADE,
    -- See StoredPack.
    pack jsonb NOT NULL,
    -- Set once a later pack has its objects.
    replaced_at timestamptz
  );
  CREATE INDEX mirror_packs_by_mirror ON mirror_packs (mirror_id, replaced_at);
  CREATE INDEX mirror_packs_by_tenant ON mirror_packs (tenant_id);
`;
