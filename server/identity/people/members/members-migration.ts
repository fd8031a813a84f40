/** Marks the addresses that an issuer reports as unverified. */
export const UNVERIFIED_EMAIL_COLUMN = "ALTER TABLE members ADD COLUMN email_unverified INTEGER NOT NULL DEFAULT 0;";
