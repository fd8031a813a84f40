import { readdir, realpath, stat } from "node:fs/promises";
import { join, resolve } from "node:path";
import { envFilesOf, type Invocation } from "../core/config/env-files.ts";
import type { Config } from "../core/config/environment.ts";
import { splitPasswordFile } from "../core/util/postgres/database-url.ts";
import { socketFolderOf } from "../sessions/hosting/host-sockets.ts";
import { HOLDER_LINK } from "./handover/channel.ts";

/** The environment file of `deploy/diminuendo.service`. */
export const SERVICE_SETTINGS = "/etc/diminuendo/environment";
/** Variables that name secrets of the gateway for libraries or systemd. Certificates of authorities are public, and agents need them. */
const SECRET_PATH = /^(OTEL_EXPORTER_OTLP_(\w+_)?CLIENT_(KEY|CERTIFICATE)|PGPASSFILE|PGSSLKEY|PGSSLCERT|CREDENTIALS_DIRECTORY)$/;
const BUCKET_SECRET_PATH = /^AWS_(SHARED_CREDENTIALS|CONFIG|WEB_IDENTITY_TOKEN|CONTAINER_AUTHORIZATION_TOKEN)_FILE$/;

/** Returns the absolute paths of the gateway's data and secrets, and the targets of those that are symlinks. Some may not exist. */
export async function hiddenPaths(config: Config, { env, execArgv }: Invocation = process): Promise<string[]> {
  const { dataDir, cluster, agentsFile, roomsFile, bucket } = config;
  const folders = cluster === null ? [dataDir] : [dataDir, cluster.filesDir];
  const isSecret = (name: string) => SECRET_PATH.test(name) || (bucket?.credentials === null && BUCKET_SECRET_PATH.test(name));
  const named = [
    ...folders,
    socketFolderOf(dataDir),
    agentsFile,
    roomsFile,
    SERVICE_SETTINGS,
    // A folder of this name is a virtual environment of Python.
    (await stat(".env").catch(() => null))?.isFile() ? ".env" : null,
    ...envFilesOf({ env, execArgv }),
    ...(cluster === null ? [] : [cluster.databaseUrl, cluster.listenUrl ?? ""].flatMap(databaseFilesOf)),
    ...Object.keys(env).flatMap((name) => (isSecret(name) ? [env[name]] : [])),
  ].flatMap((path) => (path ? [resolve(path)] : []));
  // An operator may have put a part of the data on another disk.
  const links = (await Promise.all(folders.map(linksIn))).flat();
  const targets = await Promise.all([...named, ...links].map((path) => realpath(path).catch(() => [])));
  return [...new Set([...named, ...targets.flat()])];
}

function databaseFilesOf(databaseUrl: string): (string | null)[] {
  const { url, path } = splitPasswordFile(databaseUrl);
  const parameters = new URLSearchParams(/\?(.*)/s.exec(url)?.[1]);
  return [path, parameters.get("sslkey"), parameters.get("sslcert")];
}

async function linksIn(folder: string): Promise<string[]> {
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => []);
  // That one comes and goes, and agents would count as outdated by it. It leads into the folder of sockets.
  return entries.filter((entry) => entry.isSymbolicLink() && entry.name !== HOLDER_LINK).map(({ name }) => join(folder, name));
}
