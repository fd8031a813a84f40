/** The key files of a cluster without `FILES_DIR`. */
export const KEY_FILE_TABLE = `
  CREATE TABLE key_files (
    -- Relative to a data folder.
    path text COLLATE "C" PRIMARY KEY,
    -- Empty if it belongs to no tenant.
    tenant_id text COLLATE "C" NOT NULL,
    -- Random. It changes with the text, but not with its encryption.
    version text NOT NULL,
    is_sealed boolean NOT NULL,
    -- Whether gateways keep a copy on their disks.
    is_copied boolean NOT NULL,
    content text NOT NULL
  );
  CREATE INDEX key_files_by_tenant ON key_files (tenant_id);
`;
