import type { RoleConfig } from "../../core/config/role.ts";
import type { Peer } from "../../core/util/gateways.ts";
import type { SlotLoad } from "../../sessions/agent/limit/agent-limit.ts";

/** A gateway that is not gone. */
export interface Member extends Peer {
  readonly draining: boolean;
  readonly role: RoleConfig["role"];
  readonly labels: readonly string[];
  readonly slots: number;
  /** Identifies its data folder. */
  readonly disk: string;
  /** As of its last heartbeat; null until it serves. */
  readonly load: Load | null;
}

/** The work that a gateway has. */
export interface Load extends SlotLoad {
  /** New sessions that are expected to need a slot soon. */
  readonly reserved: number;
  /** Sessions and other things that it owns. */
  readonly claims: number;
  /** Whether its disk has room. */
  readonly hasRoom: boolean;
  readonly waiting: readonly WaitingTurns[];
  /** Whether the time of its drain is over. */
  readonly isDrainLate: boolean;
}

/** Turns of one gateway that a further worker with the same labels would help. */
export interface WaitingTurns {
  readonly labels: readonly string[];
  readonly isBackground: boolean;
  readonly count: number;
  /** Times at which the oldest ones began, in Unix milliseconds. */
  readonly oldest: readonly number[];
}

/** The fields with which a gateway announces that it has joined. */
export type Announcement = Peer & Pick<Member, "role" | "labels" | "slots"> & Partial<Member>;

/** Completes the announcement of a gateway. */
export function toMember(announced: Announcement): Member {
  return { draining: false, disk: announced.id, load: null, ...announced };
}
