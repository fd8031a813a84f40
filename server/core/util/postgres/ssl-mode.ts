import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { ConnectionOptions } from "node:tls";
import { urlParameters } from "./database-url.ts";

/** Parameters that the driver must not see, because it gives them another meaning than `psql`. */
export const TLS_PARAMETERS = ["ssl", "sslmode", "sslrootcert", "sslcert", "sslkey", "sslpassword", "sslcrl"];

const MODES = ["disable", "allow", "prefer", "require", "verify-ca", "verify-full"];
/** The driver's own mode, and the meanings of its parameter `ssl`. Stored URLs may have them. */
const NO_VERIFY = "no-verify";
const MODES_OF_SSL: Partial<Record<string, string>> = { 0: "disable", false: "disable", [NO_VERIFY]: NO_VERIFY };
const UNIX_SOCKET = /^[^/]*\/\/([^/]*@)?%2f|[?&]host=(\/|%2f)/i;

/** Returns the `sslmode` of a URL. One that asks for TLS without naming a mode gets the strictest. */
export function sslModeOf(url: string): string {
  const { sslmode, ssl, sslrootcert, sslcert, sslnegotiation } = urlParameters(url);
  return sslmode || (MODES_OF_SSL[ssl ?? ""] ?? (ssl || sslrootcert || sslcert || sslnegotiation === "direct" ? "verify-full" : "prefer"));
}

/** Returns the mistake in the parameters of TLS; null if there is none. */
export function tlsMistakeIn(url: string): string | null {
  const mode = sslModeOf(url);
  if (![...MODES, NO_VERIFY].includes(mode)) return `sslmode must be one of ${MODES.join(", ")}.`;
  return urlParameters(url)["sslrootcert"] === "system" && mode !== "verify-full"
    ? "sslrootcert=system requires sslmode=verify-full."
    : null;
}

/**
 * Returns the ways to connect in the order in which `psql` tries them; false stands for no TLS.
 *
 * @throws Error if a file that the URL names cannot be read
 */
export function tlsAttempts(url: string): (ConnectionOptions | false)[] {
  const mode = sslModeOf(url);
  if (mode === "disable" || UNIX_SOCKET.test(url)) return [false];
  const { sslrootcert, sslcert, sslkey, sslcrl, sslpassword } = urlParameters(url);
  const ca = sslrootcert === "system" || mode === NO_VERIFY ? undefined : read(sslrootcert, "root.crt");
  const tls: ConnectionOptions = {
    ca,
    crl: read(sslcrl, "root.crl"),
    cert: read(sslcert, "postgresql.crt"),
    key: read(sslkey, "postgresql.key"),
    passphrase: sslpassword,
    rejectUnauthorized: ca !== undefined || mode.startsWith("verify-"),
    // Anybody can get a certificate from a public authority, so with those the name always counts.
    ...(ca !== undefined && mode !== "verify-full" && { checkServerIdentity: () => undefined }),
  };
  if (mode === "allow") return [false, tls];
  return mode === "prefer" ? [tls, false] : [tls];
}

/** Reads a named file, or else the default file of `psql` if that exists. */
function read(path: string | undefined, defaultName: string): Buffer | undefined {
  if (path) return readFileSync(path);
  const { HOME } = process.env;
  const fallback = HOME ? join(HOME, ".postgresql", defaultName) : "";
  return existsSync(fallback) ? readFileSync(fallback) : undefined;
}
