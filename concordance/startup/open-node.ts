import { randomBytes, randomUUID } from "node:crypto";
import { LIMITS } from "../../generated/concordance/limits.ts";
import { makePrivateFolder } from "../../packages/event-log/folder-access.ts";
import { ClockKeeper, machineClocks } from "../clock/clock-keeper.ts";
import type { NodeOptions } from "../config/options.ts";
import { addressInUse } from "../errors.ts";
import { type LogFile, openLog } from "../log/log-file.ts";
import { createRaft, NOTHING_RESTORED, type Restored } from "../raft/create-raft.ts";
import type { RaftOptions } from "../raft/options.ts";
import type { RaftState } from "../raft/state.ts";
import type { EncodedCommand } from "../store/command.ts";
import type { KvMachine } from "../store/kv-machine.ts";
import { openState, type StateFile } from "../store/state/state-file.ts";
import { isMemberAddress } from "../wire/address.ts";
import { readMembers } from "./members-file.ts";
import { type SeedOptions, seedStatus } from "./seed-status.ts";

/** Open files of a node, and the core restored from them. */
export interface OpenedNode {
  readonly raft: RaftState;
  readonly machine: KvMachine;
  readonly logFile: LogFile;
  readonly stateFile: StateFile;
  readonly clockKeeper: ClockKeeper;
  /** Whether this node has just created its cluster. */
  readonly isNewCluster: boolean;
}

export interface OpenNodeOptions extends SeedOptions {
  readonly options: NodeOptions;
  /** Address at which other nodes reach this one. */
  readonly address: string;
  readonly onPersisted: (id: number) => void;
  readonly onFailure: (error: Error) => void;
}

/** The node cannot start with these settings. The message explains what to do. */
export class StartupError extends Error {
  override readonly name = "StartupError";
}

/**
 * Opens the data folder. Initializes an empty one for the first node of a new cluster, or for a node that joins.
 *
 * @throws StartupError; LogError or StateError if the files are damaged or in use
 */
export async function openNode({ options, address, onPersisted, onFailure, ...seed }: OpenNodeOptions): Promise<OpenedNode> {
  const { dataDir } = options;
  const { logger } = seed;
  if (!makePrivateFolder(dataDir)) logger.warn({ dataDir }, "other users can read the data folder");
  // Files of the state are opened after the log, which locks the folder. Its thread starts before, while this one reads the log.
  const openingLog = Promise.resolve().then(() => openLog(dataDir, { onPersisted, onFailure }));
  const openingState = openState(dataDir, { onFailure, logBase: openingLog.then(({ stored }) => stored.base) });
  const [{ log: logFile, stored }, { state: stateFile, saved, machine }] = await Promise.all([openingLog, openingState]);
  for (const notice of stored.notices) logger.warn({ notice }, "log recovered after an unclean shutdown");
  let { identity } = stored;
  const isNewCluster = identity === null && options.bootstrap;
  let restored: Restored = { ...NOTHING_RESTORED, ...stored, ...(saved === null ? {} : { snapshot: saved }) };
  if (identity === null) {
    const id = options.nodeId ?? `node-${randomBytes(3).toString("hex")}`;
    if (options.bootstrap) {
      const snapshot = { index: 0, term: 0, membership: [{ id, address, role: "voter" as const }] };
      await stateFile.checkpoint(snapshot);
      identity = { cluster: randomUUID(), node: id };
      restored = { ...NOTHING_RESTORED, snapshot };
    } else {
      identity = { cluster: await clusterToJoin(options, id, address, seed), node: id };
    }
    await logFile.create(identity);
  }
  const { cluster, node: id } = identity;
  if (options.nodeId !== null && options.nodeId !== id) {
    throw new StartupError(`The data folder belongs to the node ${id}. Remove --node-id, or use another folder.`);
  }
  restored = { ...restored, ...readMembers(dataDir, identity) };
  const raft = createRaft({ id, cluster, options: raftOptions(options) }, restored);
  const clockKeeper = new ClockKeeper(dataDir, machineClocks(), raft, logger);
  return {
    raft,
    machine,
    logFile,
    stateFile,
    clockKeeper,
    isNewCluster,
  };
}

/** Returns the ID of the cluster that a new node joins. */
async function clusterToJoin({ join, nodeId }: NodeOptions, id: string, address: string, seed: SeedOptions): Promise<string> {
  if (join === null) {
    throw new StartupError("The data folder is empty. Create a cluster with --bootstrap, or join one with --join HOST:PORT.");
  }
  // The address may contain the name of the machine, which is not always a valid host.
  if (!isMemberAddress(address)) {
    throw new StartupError(`Other nodes cannot connect to ${address}. Set another address with --advertise HOST:PORT.`);
  }
  if (join === address) throw new StartupError("--join names this node itself. Name another one, or create a cluster with --bootstrap.");
  const status = await seedStatus(join, seed).catch((error: Error) => {
    seed.stopped.throwIfAborted();
    throw new StartupError(`The cluster could not be joined. ${error.message}`);
  });
  // A member whose folder was lost has also lost its votes and acknowledgements, so it must not rejoin with the same ID.
  if (nodeId !== null && status.members.some((member) => member.nodeId === id)) {
    throw new StartupError(
      `The cluster already has a member ${id}. Remove it first with "concordance remove ${id}", or choose another --node-id.`,
    );
  }
  const occupant = status.members.find((member) => member.address === address);
  if (occupant !== undefined) throw new StartupError(addressInUse(address, occupant.nodeId).message);
  return status.clusterId;
}

/** Configuration of the core: limits of the spec, and the configurable timeouts. */
function raftOptions({ electionMs, heartbeatMs }: Pick<NodeOptions, "electionMs" | "heartbeatMs">): Partial<RaftOptions> {
  return {
    electionTimeoutMinMs: electionMs,
    electionTimeoutMaxMs: electionMs * 2,
    heartbeatIntervalMs: heartbeatMs,
    maxAppendEntries: LIMITS.appendEntries,
    maxAppendBytes: LIMITS.appendBytes,
    maxInflight: LIMITS.appendsInFlight,
    maxInflightBytes: LIMITS.appendsInFlightBytes,
    snapshotThreshold: LIMITS.snapshotEntries,
    snapshotBytes: LIMITS.snapshotBytes,
    snapshotTrailing: LIMITS.snapshotTrailing,
    snapshotTrailingBytes: LIMITS.snapshotTrailingBytes,
    maxLogBytes: LIMITS.logBytes,
    maxWaitingBytes: LIMITS.pendingProposalBytes,
    recoveryTimeoutMs: LIMITS.snapshotPatience,
    snapshotRetryMs: LIMITS.snapshotRetry,
    proposalTimeoutMs: LIMITS.proposalTimeout,
    payloadBytes: (payload) => bytesInMemory((payload as EncodedCommand).text),
  };
}

/** Memory that a text takes at most: one byte per character, or two if not all are ASCII. */
function bytesInMemory(text: string): number {
  return Buffer.byteLength(text) === text.length ? text.length : 2 * text.length;
}
