import { join, resolve } from "node:path";
import { SCHEMA_PARAMETER, urlParameters, withDefaults, withPasswordFile } from "../util/postgres/database-url.ts";
import { sslModeOf, tlsMistakeIn } from "../util/postgres/ssl-mode.ts";
import { type BucketConfig, readObjects } from "./objects.ts";
import { type RoleConfig, readRole } from "./role.ts";
import type { VariableName } from "./variable-definitions.ts";
import { type Variables, valueOrDefault } from "./variables.ts";

/** Configuration of a gateway that is one of several. */
export interface ClusterConfig extends RoleConfig {
  /** Connection URL of PostgreSQL, for `PostgresClient`. It includes `DATABASE_PASSWORD_FILE`, `DATABASE_SCHEMA` and `PGSSL…`. */
  readonly databaseUrl: string;
  /** Like `databaseUrl`, for notifications; null if they use that. */
  readonly listenUrl: string | null;
  /** Folder that all gateways share. With `filesBucket`, the folder of this gateway's copies. */
  readonly filesDir: string;
  /** Bucket with all files; null if they are in `FILES_DIR`. */
  readonly filesBucket: BucketConfig | null;
  /** Secret with which gateways authenticate to each other. */
  readonly peerKey: string;
  readonly peerHost: string;
  readonly peerPort: number;
  /** URL at which other gateways reach this one; null if it follows from host and port. */
  readonly peerUrl: string | null;
  /** Time without a heartbeat after which other gateways take over, in ms. */
  readonly takeoverMs: number;
}

const VARIABLES = ["FILES_DIR", "PEER_KEY", "PEER_HOST", "PEER_PORT", "PEER_URL", "TAKEOVER_TIME"] as const;
/** Default of `PEER_KEY` in dev mode. */
export const DEV_KEY = "dev";
const HAS_PASSWORD = /^[^/]*\/\/[^:/?#]*:[^/?#]+@|[?&]password=[^&]/;
const SCHEMA_NAME = /^(?!pg_|identity$|information_schema$)[a-z_][a-z0-9_-]{0,62}$/;
const SHORTEST_KEY = 32;
const TAKEOVER_MS = { min: 1000, max: 3_600_000 };

/** Reads `DATABASE_URL` and the variables that go with it. Returns null if it is not set. */
export function readCluster(
  env: Variables,
  { devMode, host, bucket = null }: { devMode: boolean; host: string; bucket?: BucketConfig | null },
  problems: string[],
): ClusterConfig | null {
  const ofValues: string[] = [];
  const values = VARIABLES.map((name) => plain(env, name, ofValues));
  const [FILES_DIR = "", PEER_KEY, PEER_HOST, PEER_PORT, PEER_URL, TAKEOVER_TIME] = values;
  const urls = readUrls(env, ofValues);
  if (!env["DATABASE_URL"]) return null;
  problems.push(...ofValues);
  if (!FILES_DIR && bucket === null) {
    problems.push("FILES_DIR: must be set together with DATABASE_URL, unless OBJECTS_URL names a bucket for all files.");
  }
  const files = FILES_DIR
    ? { filesDir: FILES_DIR, filesBucket: null }
    : { filesDir: join(valueOrDefault(env, "DATA_DIR"), "files"), filesBucket: bucket };
  const peerKey = checkedKey(PEER_KEY, devMode, problems);
  const peerHost = (PEER_HOST || host).replace(/^\[(.+)\]$/, "$1");
  if (devMode && peerHost !== host && peerKey.length < SHORTEST_KEY) {
    problems.push(`PEER_HOST: requires a PEER_KEY of at least ${SHORTEST_KEY} characters, also in dev mode.`);
  }
  const peerPort = wholeNumber(valueOrDefault({ PEER_PORT }, "PEER_PORT"));
  if (!(peerPort <= 65535)) problems.push("PEER_PORT: must be a number from 0 to 65535; 0 selects a free port.");
  if (PEER_URL && !(/^http:\/\/[^/?#@]+\/?$/i.test(PEER_URL) && URL.canParse(PEER_URL))) {
    problems.push("PEER_URL: must be an http URL without a path, like http://10.0.0.7:8081.");
  }
  if (PEER_URL && peerPort === 0 && !devMode) problems.push("PEER_PORT: must be set together with PEER_URL, to the port that it leads to.");
  const takeoverMs = wholeNumber(valueOrDefault({ TAKEOVER_TIME }, "TAKEOVER_TIME"));
  if (!(takeoverMs >= TAKEOVER_MS.min && takeoverMs <= TAKEOVER_MS.max)) {
    problems.push(`TAKEOVER_TIME: must be a number of milliseconds from ${TAKEOVER_MS.min} to ${TAKEOVER_MS.max}.`);
  }
  const peerUrl = PEER_URL ? PEER_URL.replace(/\/$/, "") : null;
  return { ...urls, ...files, ...readRole(env, []), peerKey, peerHost, peerPort, peerUrl, takeoverMs };
}

/** Like `readCluster`, for a command. That opens no port to the network, and leaves the check of its key to a gateway. */
export function readClusterOfCommand(env: Variables, problems: string[]): ClusterConfig | null {
  const { bucket } = readObjects(env, env["DATABASE_URL"] ? problems : []);
  return readCluster({ ...env, PEER_HOST: "", PEER_PORT: "", PEER_URL: "" }, { devMode: true, host: "127.0.0.1", bucket }, problems);
}

export type ClusterAccess = Pick<ClusterConfig, "databaseUrl" | "peerKey">;

/** Reads what a command needs to call the gateways. */
export function readClusterAccess(env: Variables, problems: string[]): ClusterAccess {
  return { ...readUrls(env, problems), peerKey: checkedKey(plain(env, "PEER_KEY", problems), true, problems) };
}

function checkedKey(given: string | undefined, mayBeShort: boolean, problems: string[]): string {
  const key = given || DEV_KEY;
  if (!/^[!-~]+$/.test(key) || (!mayBeShort && key.length < SHORTEST_KEY)) {
    problems.push(`PEER_KEY: must be at least ${SHORTEST_KEY} printable ASCII characters without spaces, the same for all gateways.`);
  }
  return key;
}

/** Reads the URLs of the database, and adds the variables that apply to each connection. */
function readUrls(env: Variables, problems: string[]): Pick<ClusterConfig, "databaseUrl" | "listenUrl"> {
  const read = (name: VariableName) => plain(env, name, problems);
  const [passwordFile, schema, mode] = [read("DATABASE_PASSWORD_FILE"), read("DATABASE_SCHEMA"), read("PGSSLMODE")];
  const files = { sslrootcert: read("PGSSLROOTCERT"), sslcert: read("PGSSLCERT"), sslkey: read("PGSSLKEY") };
  if (schema && !SCHEMA_NAME.test(schema)) {
    problems.push(
      "DATABASE_SCHEMA: must be up to 63 lowercase letters, digits, _ and -, and not identity or a schema of PostgreSQL itself.",
    );
  }
  const complete = (name: VariableName, given: string) => {
    const mistake = mistakeIn(given) ?? tlsMistakeIn(given);
    const { ssl } = urlParameters(given);
    // As with psql, files in the environment do not make TLS mandatory.
    const kept = files.sslrootcert !== "system" && (files.sslrootcert || files.sslcert) ? sslModeOf(given) : "";
    const url = withDefaults(given, { sslmode: ssl ? "" : mode || kept, ...files, [SCHEMA_PARAMETER]: schema });
    if (mistake !== null) problems.push(`${name}: ${mistake}`);
    else if (tlsMistakeIn(url) !== null) problems.push(`${mode ? "PGSSLMODE" : "PGSSLROOTCERT"}: ${tlsMistakeIn(url)}`);
    else if (passwordFile && HAS_PASSWORD.test(given)) {
      problems.push(`DATABASE_PASSWORD_FILE: must not be set while ${name} has a password. Remove the password from the URL.`);
    }
    return passwordFile ? withPasswordFile(url, resolve(passwordFile)) : url;
  };
  const listenUrl = read("DATABASE_LISTEN_URL");
  return {
    databaseUrl: complete("DATABASE_URL", read("DATABASE_URL")),
    listenUrl: listenUrl ? complete("DATABASE_LISTEN_URL", listenUrl) : null,
  };
}

/** Reads a variable without the blanks around it. Rejects quotes and comments, which `docker run --env-file` and `kubectl` pass on. */
function plain(env: Variables, name: VariableName, problems: string[]): string {
  const [text = "", comment] = (env[name] ?? "").trim().split(/\s+#/);
  if (comment !== undefined) problems.push(`${name}: must not be followed by a comment. Put that on a line of its own.`);
  if (!/^(["']).*\1$/.test(text)) return text;
  problems.push(`${name}: must not be in quotes. Remove them; they have become a part of the value.`);
  return text.slice(1, -1);
}

/** Returns the mistake in the URL of a database; null if there is none. It never repeats the URL, which can contain a password. */
function mistakeIn(text: string): string | null {
  const invalid = "must name a database of PostgreSQL at one host, like postgres://user:password@db.example.com/diminuendo.";
  const unencoded = "must have / ? # % @ in user and password as %2F %3F %23 %25 %40.";
  const [, authority, rest = ""] = /^postgres(?:ql)?:\/\/([^/?#]*)(.*)$/is.exec(text) ?? [];
  if (authority === undefined) return invalid;
  // A part of the password would be taken for the host or the database, and appear in the log. Only parameters may have an @.
  if (rest.replace(/^\/[^?@]*\?\w+=[^#]*$/, "").includes("@")) return unencoded;
  if (!URL.canParse(text.replace("@/", "@localhost/")) || /,[^@]*$/.test(authority)) return invalid;
  try {
    decodeURIComponent(authority);
    return null;
  } catch {
    return unencoded;
  }
}

function wholeNumber(text: string): number {
  return /^\d+$/.test(text) ? Number(text) : Number.NaN;
}
