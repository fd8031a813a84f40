import { splitPasswordFile } from "../../core/util/password-file.ts";
import { ConnectError } from "../../core/util/postgres-client.ts";

const INVALID_PASSWORD = "28P01";

/** Returns the message for an operator whose database cannot be used, with the setting to check. */
export function explainFailure(error: NodeJS.ErrnoException, databaseUrl: string): string {
  const cause = `PostgreSQL cannot be used: ${error.message || error.code}`;
  // That of a password file ends with its own remedy.
  if (error instanceof ConnectError && error.message.startsWith("DATABASE_PASSWORD_FILE")) return cause;
  const isOfFile = error.code === INVALID_PASSWORD && splitPasswordFile(databaseUrl).path !== null;
  return `${cause}. Check ${isOfFile ? "DATABASE_PASSWORD_FILE" : "DATABASE_URL"}.`;
}
