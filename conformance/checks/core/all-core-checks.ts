import type { Check } from "../../runner/check.ts";
import { MESSAGE_CHECKS } from "./messages.ts";
import { REPLAY_CHECKS } from "./replay.ts";
import { SESSION_CHECKS } from "./sessions.ts";
import { TURN_CHECKS } from "./turns.ts";

/** Checks of the core profile. They expect only what its page in the reference states. */
export const CORE_CHECKS: readonly Check[] = [...MESSAGE_CHECKS, ...SESSION_CHECKS, ...TURN_CHECKS, ...REPLAY_CHECKS];
