import { isUtf8 } from "node:buffer";

/** Splits bytes at a separator. A separator at the end starts no further part. Pure. */
export function splitBytes(bytes: Buffer, separator: "\0" | "\n"): Buffer[] {
  const parts: Buffer[] = [];
  const byte = separator.charCodeAt(0);
  for (let start = 0; start < bytes.length; ) {
    const found = bytes.indexOf(byte, start);
    const end = found === -1 ? bytes.length : found;
    parts.push(bytes.subarray(start, end));
    start = end + 1;
  }
  return parts;
}

/** Joins records as input for a command with `-z`. Pure. */
export function joinRecords(records: readonly Buffer[]): Buffer {
  const end = Buffer.alloc(1);
  return Buffer.concat(records.flatMap((record) => [record, end]));
}

/** Decodes a path. If it is not UTF-8, its bytes above 127 become `\xNN`, so that different paths stay different. Pure. */
export function decodePath(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString();
  return bytes.toString("latin1").replace(/[\x80-\xff]/g, (byte) => `\\x${byte.charCodeAt(0).toString(16)}`);
}

/** Decodes text. Lines that are not UTF-8 are read as Latin-1, because replacement characters would hide a change. Pure. */
export function decodeLines(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString();
  const lines = splitBytes(bytes, "\n").map((line) => line.toString(isUtf8(line) ? "utf8" : "latin1"));
  return lines.join("\n") + (bytes.at(-1) === 0x0a ? "\n" : "");
}
