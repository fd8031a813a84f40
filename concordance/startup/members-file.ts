import { constants, readFileSync } from "node:fs";
import { open } from "node:fs/promises";
import { join } from "node:path";
import { metaChecksum } from "../log/checksums.ts";
import type { Identity } from "../log/contract.ts";
import type { Acknowledgement, DataLoss } from "../raft/entry.ts";

/** Knowledge about the members that survives a restart. It may be outdated, but never becomes wrong. */
export interface StoredMembers {
  readonly acknowledgements: readonly Acknowledgement[];
  /** Set if this node has lost data and must not take part again. */
  readonly dataLoss: DataLoss | null;
}

interface MembersFileContent extends Identity, StoredMembers {
  readonly format: typeof FORMAT;
}

const FILE = "members.json";
const FORMAT = 1;
const NO_STORED_MEMBERS: StoredMembers = { acknowledgements: [], dataLoss: null };

/** Reads what a node has stored about the members. Nothing if the file is missing, damaged, or that of another node. */
export function readMembers(folder: string, { cluster, node }: Identity): StoredMembers {
  try {
    const { checksum, content } = JSON.parse(readFileSync(join(folder, FILE), "utf8")) as { checksum: number; content: MembersFileContent };
    if (checksum !== metaChecksum(FILE, JSON.stringify(content))) return NO_STORED_MEMBERS;
    if (content.format !== FORMAT || content.cluster !== cluster || content.node !== node) return NO_STORED_MEMBERS;
    // Only the others can prove that this node has lost data: a cluster of one node may be put back from any copy.
    return { acknowledgements: content.acknowledgements.filter(({ id }) => id !== node), dataLoss: content.dataLoss };
  } catch {
    return NO_STORED_MEMBERS;
  }
}

/**
 * Writes the file in place, which is cheaper for the disk than replacing it. If that is interrupted, the checksum is wrong.
 *
 * @throws system errors
 */
export async function writeMembers(
  folder: string,
  { cluster, node }: Identity,
  { acknowledgements, dataLoss }: StoredMembers,
): Promise<void> {
  const content: MembersFileContent = { format: FORMAT, cluster, node, acknowledgements, dataLoss };
  const text = `${JSON.stringify({ checksum: metaChecksum(FILE, JSON.stringify(content)), content })}\n`;
  const file = await open(join(folder, FILE), constants.O_RDWR | constants.O_CREAT, 0o644);
  try {
    // Spaces replace the rest of a longer text.
    const { size } = await file.stat();
    await file.write(text.padEnd(size), 0);
    // Other members know the acknowledgements, too.
    if (dataLoss !== null) await file.sync();
  } finally {
    await file.close();
  }
}
