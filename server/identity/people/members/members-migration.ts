/** Marks the addresses that an issuer reports as unverified. */
export const UNVERIFIED_EMAIL_COLUMN = {
  database: "registry",
  version: 23,
  sql: "ALTER TABLE members ADD COLUMN email_unverified INTEGER NOT NULL DEFAULT 0;",
} as const;
