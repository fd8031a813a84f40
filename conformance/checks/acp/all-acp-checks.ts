import type { Check } from "../../runner/check.ts";
import { CONFIG_CHECKS } from "./config-updates.ts";
import { HTTP_CHECKS, LIMIT_CHECKS } from "./limits.ts";
import { ROLE_CHECKS } from "./roles.ts";
import { SESSION_CHECKS } from "./sessions.ts";

/** Checks of `/acp` that a trace cannot express. */
export const ACP_CHECKS: readonly Check[] = [...ROLE_CHECKS, ...SESSION_CHECKS, ...CONFIG_CHECKS, ...LIMIT_CHECKS, ...HTTP_CHECKS];
