const UNITS = ["", "KiB", "MiB", "GiB", "TiB"];

/** Parses a number of bytes, or a size like `500MiB`. Null if it is invalid. */
export function parseSize(text: string): number | null {
  const [, count, unit = ""] = /^(\d+) ?([KMGT]iB)?$/.exec(text) ?? [];
  const bytes = Number(count) * 1024 ** UNITS.indexOf(unit);
  return Number.isSafeInteger(bytes) ? bytes : null;
}

/** Formats a number of bytes for a message, for example as `1.5 GiB`. */
export function sizeText(bytes: number): string {
  const unit = Math.min(UNITS.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${Number((bytes / 1024 ** unit).toFixed(1))} ${UNITS[unit] || "bytes"}`;
}
