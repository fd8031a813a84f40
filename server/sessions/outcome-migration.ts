/** Columns for the failure of a session's latest turn, as JSON, and for the state of its running review. */
export const OUTCOME_COLUMNS = {
  database: "registry",
  version: 34,
  sql: `
  ALTER TABLE sessions ADD COLUMN failure TEXT;
  ALTER TABLE sessions ADD COLUMN review_state TEXT;
`,
} as const;
