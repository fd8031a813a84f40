/** Counts the tokens that turns write to the cache of a model. */
export const CACHE_WRITE_COLUMN = {
  database: "registry",
  version: 16,
  part: 2,
  sql: "ALTER TABLE usage ADD COLUMN cache_write_tokens INTEGER NOT NULL DEFAULT 0;",
} as const;
