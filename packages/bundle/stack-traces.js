// An import would load the streams of the module into every thread.
const { readFileSync } = process.getBuiltinModule("node:fs");

const DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
const POSITION = /(file:\/\/\S+\.js):(\d+):\d+(?=\)?$)/gm;
/** Numbers per line of a bundled file: the index of its source, and the line and column there. */
const FIELDS = 3;

/**
 * Makes stack traces name the sources of bundled modules. Reads a source map only when a trace needs it, and keeps one position
 * per line. Node.js would keep an array for each token, which takes tens of megabytes.
 *
 * @param {URL} folder the folder of the bundle
 */
export function traceSources(folder) {
  const maps = new Map();
  const format = Error.prepareStackTrace;
  Error.prepareStackTrace = (error, calls) =>
    format(error, calls).replace(POSITION, (position, file, line) => {
      if (!file.startsWith(folder.href) || !calls.some((call) => call.getFileName() === file)) return position;
      if (!maps.has(file)) maps.set(file, readMap(file));
      const { sources, origins } = maps.get(file);
      const [source = -1, row, column] = origins.slice((line - 1) * FIELDS, line * FIELDS);
      return source < 0 ? position : `${new URL(sources[source], file)}:${row + 1}:${column + 1}`;
    });
}

/** @param {string} file */
function readMap(file) {
  try {
    const { sources, mappings } = JSON.parse(readFileSync(new URL(`${file}.map`), "utf8"));
    return { sources, origins: originsOf(mappings.split(";")) };
  } catch {
    return { sources: [], origins: [] };
  }
}

/**
 * Decodes the first segment of each line of a source map (ECMA-426). A line without one gets -1.
 *
 * @param {readonly string[]} lines
 */
function originsOf(lines) {
  const origins = new Int32Array(lines.length * FIELDS).fill(-1);
  const origin = new Int32Array(FIELDS);
  lines.forEach((line, index) => {
    let [field, value, shift] = [0, 0, 0];
    for (const character of line) {
      if (character === ",") {
        field = 0;
        continue;
      }
      const digit = DIGITS.indexOf(character);
      value |= (digit & 31) << shift;
      shift += 5;
      if (digit >= 32) continue;
      if (field > 0 && field <= FIELDS) origin[field - 1] += value & 1 ? -(value >> 1) : value >> 1;
      if (field++ === FIELDS && origins[index * FIELDS] < 0) origins.set(origin, index * FIELDS);
      value = 0;
      shift = 0;
    }
  });
  return origins;
}
