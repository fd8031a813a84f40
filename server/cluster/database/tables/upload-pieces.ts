/** The bytes of unfinished uploads that are in a bucket. The pieces of an upload have no gaps. */
export const UPLOAD_PIECE_TABLE = `
  CREATE TABLE upload_pieces (
    tenant_id text NOT NULL,
    upload_id text NOT NULL,
    start bigint NOT NULL,
    size bigint NOT NULL,
    -- Name of the object in the folder uploads. It is random, so that no two writes share one.
    name text NOT NULL,
    PRIMARY KEY (tenant_id, upload_id, start)
  );`;
