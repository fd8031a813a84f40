import { UNKNOWN_AUTHORITY } from "../../../packages/network/tls-errors.ts";
import { splitPasswordFile } from "../../core/util/postgres/database-url.ts";
import { ConnectError } from "../../core/util/postgres/open-connection.ts";

/** SQLSTATEs of a server that rejects the role or its password, lacks the database, or denies access to it. */
const SERVER_MISTAKE = /^(28|3D|42)/;
/** Messages of PgBouncer, which has one SQLSTATE for all errors. */
const POOLER_MISTAKE = /authentication failed|no such (user|database)|unsupported startup parameter|SSL required|login rejected/;
/** Messages of the driver about a missing password and about TLS. */
const DRIVER_MISTAKE = /^SASL: |does not support SSL|certificate/;
const WRONG_PASSWORD = /^28P01|(password|SASL) authentication failed/;

/** Whether a connection has failed because of its settings, so that waiting does not help. */
export function isMistake(error: unknown): boolean {
  if (!(error instanceof ConnectError)) return false;
  const { source, code = "", message } = error;
  if (source === "server") return SERVER_MISTAKE.test(code) || POOLER_MISTAKE.test(message);
  return source === "settings" || DRIVER_MISTAKE.test(message);
}

/** Returns the message for an operator whose database cannot be used, with the setting to check. */
export function explainFailure(error: Error & { code?: string | undefined }, url: string, variable = "DATABASE_URL"): string {
  const { message, code = "" } = error;
  const cause = `PostgreSQL cannot be used: ${message || code}`;
  // That of a password file ends with its own remedy.
  if (error instanceof ConnectError && message.startsWith("DATABASE_PASSWORD_FILE")) return cause;
  if (UNKNOWN_AUTHORITY.test(code)) return `${cause.split(";")[0]}. Name the server's authority with sslrootcert=FILE in ${variable}.`;
  if (code === "ERR_TLS_CERT_ALTNAME_INVALID") return `${cause}. Use a host of the certificate in ${variable}, or sslmode=verify-ca.`;
  const isOfFile = WRONG_PASSWORD.test(`${code} ${message}`) && splitPasswordFile(url).path !== null;
  return `${cause}. Check ${isOfFile ? "DATABASE_PASSWORD_FILE" : variable}.`;
}
