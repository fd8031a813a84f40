import type { Check } from "../../runner/check.ts";
import { ACCESS_CHECKS } from "./access.ts";
import { INTEGER_CHECKS } from "./integers.ts";
import { LANDING_CHECKS } from "./landings.ts";
import { PAGE_CHECKS } from "./pages.ts";
import { PAUSE_CHECKS } from "./pauses.ts";
import { REPEAT_CHECKS } from "./repeats.ts";
import { REPOSITORY_CHECKS } from "./repositories.ts";

/** Checks of the REST API that a trace cannot express. */
export const REST_CHECKS: readonly Check[] = [
  ...ACCESS_CHECKS,
  ...REPEAT_CHECKS,
  ...PAGE_CHECKS,
  ...REPOSITORY_CHECKS,
  ...LANDING_CHECKS,
  ...INTEGER_CHECKS,
  ...PAUSE_CHECKS,
];
