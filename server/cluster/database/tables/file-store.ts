/** Whether the files of the cluster are in a bucket, and not in `FILES_DIR`. */
export const BUCKET_COLUMN = "ALTER TABLE cluster ADD COLUMN has_bucket boolean NOT NULL DEFAULT false;";
