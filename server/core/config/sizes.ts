const UNITS = ["", "KiB", "MiB", "GiB", "TiB"];

/** Parses a number of bytes, or a size like `500MiB`. Null if it is invalid. */
export function bytesOf(text: string): number | null {
  const [, count, unit = ""] = /^(\d+) ?([KMGT]iB)?$/.exec(text) ?? [];
  const bytes = Number(count) * 1024 ** UNITS.indexOf(unit);
  return Number.isSafeInteger(bytes) ? bytes : null;
}
