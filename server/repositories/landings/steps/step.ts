import type { HoldReason } from "../../../../generated/gateway/types.ts";
import type { SessionRuntime } from "../../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../../sessions/session-call.ts";
import type { LandingEvent } from "../landing-events.ts";
import type { LandingParts } from "../landing-parts.ts";
import type { LandingKey } from "../landing-store.ts";
import type { LandingWorkspace } from "../landing-workspace.ts";
import type { DelayReason, FailedBase, StoredLanding, Work } from "../stored-landing.ts";

/** One attempt at a phase, on the owner of the session. The gateway can exit at any point of it, and then makes another attempt. */
export interface Step {
  readonly parts: LandingParts;
  readonly key: Required<LandingKey>;
  readonly landing: StoredLanding;
  readonly session: SessionRuntime;
  readonly workspace: LandingWorkspace;
  /** Returns a call of the member who has approved. @throws Hold if they have lost their access */
  readonly call: (overrides?: { readonly isAutomatic: true }) => Promise<SessionCall>;
  readonly signal: AbortSignal;
}

/** Ends a step, and holds its landing. */
export class Hold extends Error {
  readonly reason: HoldReason;

  constructor(reason: HoldReason, message: string) {
    super(message);
    this.reason = reason;
  }
}

/** Ends a step for a cause outside of the work. Its landing waits, and continues by itself. */
export class Delay extends Hold {
  declare readonly reason: DelayReason;
  readonly base: FailedBase | undefined;

  constructor(reason: DelayReason, message: string, base?: FailedBase) {
    super(reason, message);
    this.base = base;
  }
}

/** Ends a step, because the base lacks the work of an earlier session. Its landing waits for some time. */
export class LackingWork extends Hold {
  readonly sessionId: string;

  constructor(sessionId: string, message: string) {
    super("blocked", message);
    this.sessionId = sessionId;
  }
}

export function eventOf(hold: Hold): LandingEvent {
  if (hold instanceof LackingWork) return { type: "base_lacks", sessionId: hold.sessionId, message: hold.message };
  if (hold instanceof Delay) return { type: "delayed", reason: hold.reason, message: hold.message, ...(hold.base && { base: hold.base }) };
  return { type: "held", reason: hold.reason, message: hold.message };
}

export function editedByOthers(): Hold {
  return new Hold("changed", "The files or commits of the session were changed during the landing.");
}

/** @throws Hold unless the session has the work that the landing has recorded */
export function expectUnchanged({ work }: StoredLanding, present: Work): void {
  if (present.head !== work.head || present.files !== work.files) throw editedByOthers();
}
