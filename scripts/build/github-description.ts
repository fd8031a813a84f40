import { execFile } from "node:child_process";
import { hash } from "node:crypto";
import { createReadStream, createWriteStream, existsSync } from "node:fs";
import { mkdir, mkdtemp, readFile, rename, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { createGunzip } from "node:zlib";
import { extract } from "tar-stream";

/*
 * Provides the description of GitHub's REST API, against which the mock of GitHub validates. It is one file of 12 MiB in a package that
 * unpacks to 398 MiB, so the package is not a dependency. `@octokit/openapi-types` is smaller, but lacks integers, bounds and patterns.
 */

const VERSION = "24.0.0";
const PACKAGE = `@octokit/openapi@${VERSION}`;
/** Output of `npm view PACKAGE dist.integrity`. It pins the content, as the lock file does for dependencies. */
const INTEGRITY = "sha512-KIpEIm6oND1tyTT3m/xyJZVJuduifs9BKLevaIjm+MBheg4ossTzLrx2leNgJoXccoIx5SjGGH/Esu/yecjirg==";
const ENTRY = "package/generated/api.github.com.json";

/** Path of the description. */
export const GITHUB_DESCRIPTION: string = fileURLToPath(new URL(`../../node_modules/.cache/github-api-${VERSION}.json`, import.meta.url));

/** Gets the description from npm's cache or registry, unless it exists. Call it in a script of npm. */
export async function installGithubDescription(): Promise<void> {
  if (existsSync(GITHUB_DESCRIPTION)) return;
  await mkdir(dirname(GITHUB_DESCRIPTION), { recursive: true });
  const folder = await mkdtemp(`${GITHUB_DESCRIPTION}-`);
  try {
    const unpacked = join(folder, "description.json");
    await unpackDescription(await downloadPackage(folder), unpacked);
    await rename(unpacked, GITHUB_DESCRIPTION);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Returns the path of the package's archive. */
async function downloadPackage(folder: string): Promise<string> {
  const args = ["pack", PACKAGE, "--prefer-offline", "--pack-destination", folder];
  await promisify(execFile)(process.execPath, [process.env["npm_execpath"] ?? "", ...args]);
  const archive = join(folder, `octokit-openapi-${VERSION}.tgz`);
  const integrity = `sha512-${hash("sha512", await readFile(archive), "base64")}`;
  if (integrity !== INTEGRITY) throw new Error(`${PACKAGE} has the checksum ${integrity} instead of ${INTEGRITY}.`);
  return archive;
}

async function unpackDescription(archive: string, destination: string): Promise<void> {
  const entries = extract().on("entry", (header, content, next) => {
    if (header.name === ENTRY) pipeline(content, createWriteStream(destination)).then(() => next(), next);
    else content.on("end", next).resume();
  });
  await pipeline(createReadStream(archive), createGunzip(), entries);
}
