import { statSync } from "node:fs";
import { readTextSync, TextFileError } from "../../../../packages/text-files/decode-text.ts";

/*
 * All settings of a connection travel as parameters of its URL, so that every process and command that is given the URL uses the same.
 * `URL` cannot parse the form for Unix sockets, which has a user and no host.
 */

const MAX_PASSWORD_FILE_BYTES = 64 * 1024;

/** The parameter that carries `DATABASE_SCHEMA`. */
export const SCHEMA_PARAMETER = "diminuendo_schema";

/** Returns the parameters of a database's URL. The last one of a name counts. */
export function urlParameters(url: string): Partial<Record<string, string>> {
  return Object.fromEntries(new URLSearchParams(/\?(.*)/s.exec(url)?.[1]));
}

/** Adds the parameters that are not empty, and that the URL lacks. */
export function withDefaults(url: string, defaults: Readonly<Record<string, string>>): string {
  const present = urlParameters(url);
  const added = Object.entries(defaults).filter(([name, value]) => value !== "" && !present[name]);
  return added.length === 0 ? url : `${url}${url.includes("?") ? "&" : "?"}${new URLSearchParams(added)}`;
}

export function withoutParameters(url: string, names: readonly string[]): string {
  const isKept = (pair: string) => !names.some((name) => new URLSearchParams(pair).has(name));
  return url.replace(/\?(.*)/s, (_, query: string) => `?${query.split("&").filter(isKept).join("&")}`);
}

/** Returns `DATABASE_SCHEMA`; null if the search path of the role applies. */
export function configuredSchema(url: string): string | null {
  return urlParameters(url)[SCHEMA_PARAMETER] ?? null;
}

/*
 * `DATABASE_PASSWORD_FILE` travels as the last parameter of the database's URL, as the files of TLS do. So every process and command that
 * is given the URL reads the same file.
 */
const PASSWORD_FILE_PARAMETER = /[?&]diminuendo_password_file=([^&]*)$/;

/** Adds the path of a password file to the URL of a database. */
export function withPasswordFile(url: string, path: string): string {
  return `${url}${url.includes("?") ? "&" : "?"}diminuendo_password_file=${encodeURIComponent(path)}`;
}

/** Reverses `withPasswordFile`. The path is null if the URL has none. */
export function splitPasswordFile(url: string): { url: string; path: string | null } {
  const [, path] = PASSWORD_FILE_PARAMETER.exec(url) ?? [];
  return { url: url.replace(PASSWORD_FILE_PARAMETER, ""), path: path === undefined ? null : decodeURIComponent(path) };
}

/**
 * Reads the only line of a file that is not blank. Spaces in that line belong to the password.
 *
 * @throws Error with a message for the operator, which never contains the password
 */
export function readPasswordFile(path: string): string {
  const [password, ...more] = readPasswordText(path)
    .split(/[\r\n]+/)
    .filter((line) => line.trim() !== "");
  if (password === undefined) throw new Error(`${path} is empty. Write the password into it.`);
  if (more.length > 0) throw new Error(`${path} has ${more.length + 1} lines. Write only the password into it.`);
  return password;
}

function readPasswordText(path: string): string {
  try {
    // Reading a pipe or a device could block for ever.
    const found = statSync(path);
    if (found.isFile() && found.size <= MAX_PASSWORD_FILE_BYTES) return readTextSync(path);
  } catch (error) {
    if (error instanceof TextFileError) throw error;
    throw new Error(`${path} cannot be read (${(error as NodeJS.ErrnoException).code}). Check the path and its permissions.`);
  }
  throw new Error(`${path} is not a regular file of at most ${MAX_PASSWORD_FILE_BYTES} bytes. Name the file that contains the password.`);
}
