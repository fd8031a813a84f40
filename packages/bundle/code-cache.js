const { readFileSync, renameSync, rmSync, writeFileSync } = process.getBuiltinModule("node:fs");
const { flushCompileCache, getCompileCacheDir } = process.getBuiltinModule("node:module");
const { Script } = process.getBuiltinModule("node:vm");
const { crc32 } = process.getBuiltinModule("node:zlib");

/*
 * Node.js caches the code of a module before it runs, when V8 has compiled hardly any of its functions. The code of a script can be
 * saved afterwards. It is stored in the folder of Node's cache, with a checksum, because V8 compares only the length of the source.
 */

const CHECKSUM_BYTES = 4;
/** Time after the start whose code is cached too, in ms. Later, V8 discards the code that ran only at the start. */
const WARM_UP_MS = 10_000;

/** @type {{ script: import("node:vm").Script, path: string, seed: number }[]} */
const uncached = [];

/**
 * Runs a script, with its cached code if there is any, and returns its value.
 *
 * @param {URL} url
 * @returns {unknown}
 */
export function runScript(url) {
  const source = readFileSync(url);
  const folder = getCompileCacheDir();
  const key = crc32(url.href);
  const path = folder && `${folder}/script-${key}`;
  const seed = crc32(source, key);
  const script = new Script(source.toString(), { filename: url.href, cachedData: path && readCode(path, seed) });
  if (path && script.cachedDataRejected !== false) uncached.push({ script, path, seed });
  return script.runInThisContext();
}

/** Saves the code that this start had to compile: at once, in case of a crash, and again with that of the first requests. */
export function saveCompiledCode() {
  flushCompileCache();
  if (uncached.length === 0) return;
  save(uncached);
  const saveAgain = () => save(uncached.splice(0));
  setTimeout(saveAgain, WARM_UP_MS).unref();
  process.once("exit", saveAgain);
}

/** @param {typeof uncached} scripts */
function save(scripts) {
  for (const { script, path, seed } of scripts) {
    try {
      writeCode(path, seed, script.createCachedData());
    } catch {
      // A folder that is read-only, full or deleted only slows down the next start.
    }
  }
}

/**
 * @param {string} path
 * @param {number} seed checksum of the source
 */
function readCode(path, seed) {
  try {
    const file = readFileSync(path);
    const code = file.subarray(0, -CHECKSUM_BYTES);
    return file.readUInt32LE(code.length) === crc32(code, seed) ? code : undefined;
  } catch {
    return undefined;
  }
}

/**
 * @param {string} path
 * @param {number} seed checksum of the source
 * @param {Buffer} code
 */
function writeCode(path, seed, code) {
  const file = Buffer.concat([code], code.length + CHECKSUM_BYTES);
  file.writeUInt32LE(crc32(code, seed), code.length);
  const unfinished = `${path}.${process.pid}`;
  try {
    writeFileSync(unfinished, file, { flag: "wx", mode: 0o600 });
    renameSync(unfinished, path);
  } finally {
    rmSync(unfinished, { force: true });
  }
}
