/** Results of runs at GitHub, in the registry of a tenant. */
export const GITHUB_POST_COLUMN = {
  database: "registry",
  version: 21,
  part: 2,
  sql: `
  -- The result at GitHub, as JSON; null unless the run has succeeded and its automation posts there.
  ALTER TABLE automation_runs ADD COLUMN github TEXT;
  CREATE INDEX automation_runs_posted ON automation_runs (ended_at) WHERE github IS NOT NULL;
`,
} as const;
