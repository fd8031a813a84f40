import { ABILITY_CHECKS } from "./abilities.ts";
import { BACKGROUND_CHECKS } from "./background.ts";
import type { Checks } from "./check.ts";
import { CONFIGURATION_CHECKS } from "./configuration.ts";
import { HISTORY_CHECKS } from "./history.ts";
import { INTERRUPTION_CHECKS } from "./interruptions.ts";
import { LOST_WORDS_CHECKS } from "./lost-words.ts";
import { MCP_CHECKS } from "./mcp.ts";
import { JOURNEY_CHECKS } from "./scenarios.ts";
import { SETTINGS_CHECKS } from "./settings.ts";
import { SIGN_IN_CHECKS } from "./sign-in.ts";
import { SLOW_ANSWER_CHECKS } from "./slow-answers.ts";
import { TRUST_CHECKS } from "./trust.ts";
import { REPORT_CHECKS, TURN_CHECKS } from "./turns.ts";
import { USAGE_LIMIT_CHECKS } from "./usage-limits.ts";

/** The checks of a complete run. */
export const ALL_CHECKS: Checks = {
  ...TURN_CHECKS,
  ...REPORT_CHECKS,
  ...SETTINGS_CHECKS,
  ...SLOW_ANSWER_CHECKS,
  ...INTERRUPTION_CHECKS,
  ...BACKGROUND_CHECKS,
  ...LOST_WORDS_CHECKS,
  ...HISTORY_CHECKS,
  ...ABILITY_CHECKS,
  ...MCP_CHECKS,
  ...CONFIGURATION_CHECKS,
  ...TRUST_CHECKS,
  ...SIGN_IN_CHECKS,
  ...USAGE_LIMIT_CHECKS,
  ...JOURNEY_CHECKS,
};
