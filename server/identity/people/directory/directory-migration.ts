/** Rules of the directories behind single sign-on providers, and what they have sent. */
export const DIRECTORY_TABLES = {
  database: "registry",
  version: 22,
  part: 2,
  sql: `
  -- A DirectoryRules as JSON.
  ALTER TABLE sign_in_providers ADD COLUMN rules TEXT NOT NULL DEFAULT '{}';
  ALTER TABLE sign_in_providers ADD COLUMN scim_token_hash TEXT;

  -- Users of SCIM. Names and addresses are in lower case; attributes has them as they were sent, as JSON.
  CREATE TABLE directory_users (
    id TEXT PRIMARY KEY,
    provider TEXT NOT NULL,
    name TEXT NOT NULL,
    external_id TEXT,
    email TEXT NOT NULL,
    -- The member.
    user_id TEXT NOT NULL,
    -- 1 until the person has signed in, if the member was made for this user and has no account.
    is_pending INTEGER NOT NULL,
    is_active INTEGER NOT NULL,
    attributes TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    updated_at INTEGER NOT NULL
  ) STRICT;
  CREATE INDEX directory_users_in_order ON directory_users (provider, id);
  CREATE UNIQUE INDEX directory_users_by_name ON directory_users (provider, name);
  CREATE INDEX directory_users_by_external_id ON directory_users (provider, external_id);
  CREATE INDEX directory_users_by_email ON directory_users (provider, email);
  CREATE INDEX directory_users_by_member ON directory_users (provider, user_id);

  CREATE TABLE directory_groups (
    id TEXT PRIMARY KEY,
    provider TEXT NOT NULL,
    name TEXT NOT NULL,
    external_id TEXT,
    attributes TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    updated_at INTEGER NOT NULL
  ) STRICT;
  CREATE UNIQUE INDEX directory_groups_by_name ON directory_groups (provider, name);

  CREATE TABLE directory_group_users (
    group_id TEXT NOT NULL,
    directory_user_id TEXT NOT NULL,
    PRIMARY KEY (group_id, directory_user_id)
  ) STRICT, WITHOUT ROWID;
  CREATE INDEX directory_group_users_by_user ON directory_group_users (directory_user_id);

  -- People whose role the groups of a provider can change: they have signed in there, or SCIM has created them.
  CREATE TABLE directory_people (
    provider TEXT NOT NULL,
    user_id TEXT NOT NULL,
    -- Groups that the provider named at the last sign-in, as JSON.
    claimed_groups TEXT NOT NULL DEFAULT '[]',
    -- 1 if a group has given them their role.
    has_group_role INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (provider, user_id)
  ) STRICT, WITHOUT ROWID;
`,
} as const;
