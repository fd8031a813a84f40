import { constants, readFileSync } from "node:fs";
import { open } from "node:fs/promises";
import { join } from "node:path";
import { metaChecksum } from "../log/checksums.ts";
import type { Identity } from "../log/contract.ts";
import type { Logger } from "../observability/logger.ts";
import type { Acknowledgement, DataLoss } from "../raft/entry.ts";
import type { RaftState } from "../raft/state.ts";

/** Interval at which changes are stored, in ms. */
const STORE_INTERVAL_MS = 500;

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

/** Stores what the Raft core knows about the members, so that it survives a restart of the whole cluster. */
export class MembersKeeper {
  readonly #folder: string;
  readonly #raft: RaftState;
  readonly #logger: Logger;
  readonly #timer = setInterval(() => this.store(), STORE_INTERVAL_MS).unref();
  #storedVersion: number;
  #storedLoss: RaftState["dataLoss"];
  #hasFailed = false;
  /** Settles when nothing is being stored. */
  #storing: Promise<void> = Promise.resolve();
  #isWaiting = false;

  constructor(folder: string, raft: RaftState, logger: Logger) {
    this.#folder = folder;
    this.#raft = raft;
    this.#logger = logger;
    this.#storedVersion = raft.acknowledgements.version;
    this.#storedLoss = raft.dataLoss;
  }

  /** Stores changes in the background, if there are any. */
  store(): void {
    if (this.#isWaiting) return;
    this.#isWaiting = true;
    this.#storing = this.#storing.then(() => {
      this.#isWaiting = false;
      return this.#store();
    });
  }

  /** Resolves when all changes are stored. */
  close(): Promise<void> {
    clearInterval(this.#timer);
    this.store();
    return this.#storing;
  }

  async #store(): Promise<void> {
    const { id, cluster, acknowledgements, dataLoss } = this.#raft;
    if (acknowledgements.version === this.#storedVersion && dataLoss === this.#storedLoss) return;
    this.#storedVersion = acknowledgements.version;
    this.#storedLoss = dataLoss;
    try {
      await writeMembers(this.#folder, { cluster, node: id }, { acknowledgements: acknowledgements.all, dataLoss });
      this.#hasFailed = false;
    } catch (error) {
      // The other members know the same. Report a full disk once, not every second.
      if (!this.#hasFailed) this.#logger.warn({ error }, "storing the members' acknowledgements failed");
      this.#hasFailed = true;
    }
  }
}
