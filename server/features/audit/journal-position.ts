import { GatewayError } from "../../core/request/gateway-error.ts";
import type { JournalReader } from "./journal-reader.ts";

/** Formats the position of an entry as `JournalPosition`. */
export function positionText({ sequence, id }: { readonly sequence: number; readonly id: string | null }): string {
  return id === null ? String(sequence) : `${sequence}:${id}`;
}

/**
 * Returns the number of the entry at a position from which a client continues. Whether an entry was added before or after a restored
 * backup is only visible in its ID, because the numbers are given again.
 *
 * @param position a valid `JournalPosition`
 * @throws GatewayError COMPACTED if entries after the position were removed, or if the journal was restored from a backup since
 */
export async function resumeFrom(reader: Pick<JournalReader, "ends" | "idOf">, tenantId: string, position: string): Promise<number> {
  const [number = "", id] = position.split(":");
  const sequence = Number(number);
  if (sequence === 0) return 0;
  const { oldest, newest } = await reader.ends(tenantId);
  if (sequence < oldest - 1) {
    throw new GatewayError("COMPACTED", `The entries up to ${oldest - 1} were removed. Read the journal from the beginning.`);
  }
  const isOfThisJournal = async () => id === undefined || sequence < oldest || (await reader.idOf(tenantId, sequence)) === id.toLowerCase();
  if (sequence > newest || !(await isOfThisJournal())) {
    // Which entries the client lacks is unknown, so none may be skipped silently.
    const message = `The journal was restored from a backup, and has other entries from ${Math.min(sequence, newest + 1)} on or earlier.`;
    throw new GatewayError("COMPACTED", `${message} Read them, and continue after the last one.`);
  }
  return sequence;
}
