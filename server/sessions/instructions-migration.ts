/** Version 20 of the registry. */
export const INSTRUCTIONS_COLUMN = "ALTER TABLE sessions ADD COLUMN instructions TEXT;";
