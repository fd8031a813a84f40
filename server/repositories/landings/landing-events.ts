import type { HoldReason, LandingFinding, LandingStep, TurnUsage } from "../../../generated/gateway/types.ts";
import type {
  Approval,
  Candidate,
  DelayReason,
  Entry,
  FailedBase,
  LandedWork,
  LandingSettings,
  Offer,
  Repair,
  StoredLanding,
  Unread,
  Work,
} from "./stored-landing.ts";

export type Note = Omit<LandingStep, "at">;

/** Facts that any event can add to a landing. */
interface Facts {
  readonly notes?: readonly Note[];
  /** Replaces the known findings. */
  readonly findings?: readonly LandingFinding[];
  /** The files that the work changes. */
  readonly paths?: readonly string[] | undefined;
  readonly newTests?: StoredLanding["newTests"];
  /** Usage of a review that has ended with the event. */
  readonly addedUsage?: TurnUsage | undefined;
}

/** The result of a step, or the request of a person. */
export type LandingEvent = Facts &
  (
    | { readonly type: "approved"; readonly approval: Approval }
    | {
        readonly type: "rejected";
        readonly requester: Approval["requester"];
        readonly comment: string;
        readonly discardId?: string | undefined;
      }
    | { readonly type: "retried"; readonly settings: LandingSettings }
    | {
        readonly type: "tasks_checked";
        /** The sessions that have not landed yet, and those of the same repository that have landed since the last check. */
        readonly awaited: readonly string[];
        readonly needed: readonly LandedWork[];
        readonly concealed: readonly string[];
        /** Absent if the landing may continue. */
        readonly obstacle?: Obstacle | undefined;
      }
    | { readonly type: "base_lacks"; readonly sessionId: string; readonly message: string }
    | {
        readonly type: "worked";
        readonly work: Work;
        /** The commit of the base on which the work builds, and its tree. */
        readonly base: Pick<Work, "head" | "files">;
        readonly texts: Pick<StoredLanding["options"], "commitMessage" | "body">;
      }
    | { readonly type: "admitted" }
    | { readonly type: "placed"; readonly isBatched: boolean; readonly message: string | undefined }
    | { readonly type: "offered"; readonly offer: Offer }
    | { readonly type: "enlisted"; readonly candidate: Candidate; readonly entry: Entry }
    | { readonly type: "requeued"; readonly hasConflicts: boolean }
    | {
        readonly type: "regrouped";
        /** Set if the batch has a problem that no remembered result shows. */
        readonly isHalved?: true;
      }
    | { readonly type: "overtaken" }
    | { readonly type: "delayed"; readonly reason: DelayReason; readonly message: string; readonly base?: FailedBase }
    | { readonly type: "resumed"; readonly cause: "time" | "base" | "queue" }
    | { readonly type: "unchanged" }
    | { readonly type: "run_started"; readonly expectedMs: number }
    | {
        readonly type: "prepared";
        readonly candidate: Candidate;
        readonly conflicts: readonly string[];
        readonly areCommitted?: true;
        /** With conflicts: whether the two sides explain the earlier repairs, so that the next one is compared with their result. */
        readonly isExplained?: boolean;
      }
    | {
        readonly type: "fixed";
        readonly work?: Work;
        readonly isCleared?: boolean;
        readonly unread?: Unread;
        readonly candidate?: Candidate;
      }
    | { readonly type: "review_running" }
    | { readonly type: "review_ended" }
    | { readonly type: "findings_read" }
    | { readonly type: "reviewer_chosen"; readonly reviewer: string; readonly requester: Approval["requester"] }
    | { readonly type: "review_passed" }
    | { readonly type: "tests_passed" }
    | { readonly type: "needs_repair"; readonly repair: Repair }
    | { readonly type: "repair_paused"; readonly message: string | undefined; readonly resumes?: boolean }
    | { readonly type: "spent"; readonly usage: TurnUsage | undefined; readonly answer?: string }
    | { readonly type: "counted"; readonly cost: number }
    | { readonly type: "repaired"; readonly work: Work; readonly tree: string }
    | { readonly type: "pushed"; readonly work: Work; readonly url: string }
    | { readonly type: "checks_restarted"; readonly names: readonly string[] }
    | { readonly type: "checks_passed"; readonly usesQueue: boolean }
    | { readonly type: "checks_changed" }
    | { readonly type: "base_moved"; readonly needsPush?: boolean }
    | { readonly type: "sending" }
    | { readonly type: "merged"; readonly commit?: string | undefined; readonly message?: string | undefined }
    | {
        readonly type: "waiting";
        readonly message: string;
        readonly key?: string;
        readonly limit?: WaitLimit;
        /** Set if the wait ends by itself, when a usage limit is reset. Other landings may pass meanwhile. */
        readonly resumes?: true;
      }
    | { readonly type: "held"; readonly reason: HoldReason; readonly message: string }
    | { readonly type: "stop_requested"; readonly message: string; readonly stopsTurn: boolean; readonly discardId?: string | undefined }
    | { readonly type: "abandoned"; readonly message: string }
  );

/** The reason why a landing cannot leave the phase `await_tasks`. */
export interface Obstacle {
  readonly message: string;
  readonly sessionId?: string;
  /** Whether that session needs a person before it can land. */
  readonly isPaused?: true;
  /** Whether a person has to decide about this landing. */
  readonly holds?: true;
}

/** The time after which an unchanged wait becomes a hold. */
export interface WaitLimit {
  readonly ms: number;
  readonly reason: HoldReason;
  readonly isForPerson?: true;
}
