const UNITS = ["B", "KiB", "MiB", "GiB", "TiB"];

/** Formats a number of bytes in binary units, as the limits of files are given. Pure. */
export function sizeText(bytes: number): string {
  const unit = Math.min(UNITS.length - 1, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${Number((bytes / 1024 ** unit).toFixed(1))} ${UNITS[unit]}`;
}
