import { appendFileSync, mkdirSync, mkdtempSync } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { TransferError } from "../../transfer-error.ts";
import type { ExportFile } from "../conversations/nested-archives.ts";
import { readFilePieces } from "../file-pieces.ts";
import type { ImportContext } from "../session-source.ts";
import { isLogName } from "./log-folder.ts";
import { decompressed } from "./log-lines.ts";

/** Position of the signature in the header of a tar archive. */
const TAR_SIGNATURE_RANGE = [257, 264] as const;

/** Whether bytes are the start of a tar archive. */
export function isTar(start: Buffer): boolean {
  return ["ustar\x000", "ustar  "].includes(start.toString("latin1", ...TAR_SIGNATURE_RANGE)) && start.includes(0);
}

/**
 * Unpacks the logs of a tar archive into numbered files of the import's folder, because they are read in another order.
 *
 * @param onBytes receives the size of each decompressed piece, and may throw
 * @throws TransferError if the archive is damaged or exceeds a limit
 */
export async function tarLogs(
  file: ExportFile,
  { staging, limits }: ImportContext,
  onBytes: (bytes: number) => void,
): Promise<ExportFile[]> {
  const entries = (await import("tar-stream")).extract();
  mkdirSync(staging.files, { recursive: true });
  const folder = mkdtempSync(join(staging.files, "logs-"));
  const logs: ExportFile[] = [];
  const source = Readable.from(decompressed(file)).map((piece: Buffer) => {
    onBytes(piece.length);
    return piece;
  });
  source.on("error", (error) => entries.destroy(error)).pipe(entries);
  try {
    for await (const entry of entries) {
      const { name, type, size = 0 } = entry.header;
      const isLog = type === "file" && size > 0 && isLogName(name);
      const path = join(folder, String(logs.length));
      for await (const piece of entry) if (isLog) appendFileSync(path, piece as Buffer);
      if (isLog) logs.push({ name, size, read: () => readFilePieces(path) });
      if (logs.length > limits.archiveItems) break;
    }
  } catch (error) {
    if (error === source.errored || (error as NodeJS.ErrnoException).syscall !== undefined) throw error;
    throw new TransferError("The tar archive is incomplete or damaged. Pack it again.");
  } finally {
    source.destroy();
  }
  return logs;
}
