import { readFileSync, statSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { traceSources } from "./stack-traces.js";

/*
 * `npm run prepare` combines the modules of the gateway, Concordance and the command line into a few files, which take less time
 * and memory to load. Written in JavaScript, so that a start from a bundle does not load the type stripper.
 */

const ROOT = fileURLToPath(new URL("../../", import.meta.url));

/**
 * Returns the URL of a bundled module, and makes stack traces name its sources. Returns null if the sources have to run instead.
 *
 * @param {URL} folder the folder of the bundle
 * @param {string} module name without extension
 * @returns {string | null}
 */
export function useBundle(folder, module) {
  if (!isCurrent(folder)) return null;
  traceSources(folder);
  return new URL(`${module}.js`, folder).href;
}

/**
 * Returns whether a folder has a bundle whose sources are unchanged.
 *
 * @param {URL} folder
 * @returns {boolean}
 */
export function isCurrent(folder) {
  try {
    const { sources, times, digest } = JSON.parse(readFileSync(new URL("sources.json", folder), "utf8"));
    // A copy of the repository has other times. Reading the files takes longer.
    return timesOf(sources) === times || digestOf(sources) === digest;
  } catch {
    return false;
  }
}

/**
 * Returns the sizes and modification times of files.
 *
 * @param {readonly string[]} paths relative to the repository
 * @returns {string}
 */
export function timesOf(paths) {
  const timeOf = (/** @type {string} */ path) => {
    const { size, mtimeMs } = statSync(ROOT + path);
    return `${size} ${mtimeMs}`;
  };
  return paths.map(timeOf).join();
}

/**
 * Returns a digest of the contents of files.
 *
 * @param {readonly string[]} paths relative to the repository
 * @returns {string}
 */
export function digestOf(paths) {
  const digest = process.getBuiltinModule("node:crypto").createHash("sha1");
  for (const path of paths) digest.update(readFileSync(ROOT + path, "utf8")).update("\0");
  return digest.digest("hex");
}
