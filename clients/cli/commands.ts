import { BACKGROUND_COMMANDS } from "./definitions/background-commands.ts";
import type { Command } from "./definitions/command.ts";
import { EVERYDAY_COMMANDS } from "./definitions/everyday-commands.ts";
import { GATEWAYS_COMMANDS } from "./definitions/gateways-commands.ts";
import { OPERATIONS_COMMANDS } from "./definitions/operations-commands.ts";
import { PEOPLE_COMMANDS } from "./definitions/people-commands.ts";
import { REPORTS_COMMANDS } from "./definitions/reports-commands.ts";
import { RESOURCES_COMMANDS } from "./definitions/resources-commands.ts";
import { ROOMS_COMMANDS } from "./definitions/rooms-commands.ts";
import { SESSIONS_COMMANDS } from "./definitions/sessions-commands.ts";
import { TENANTS_COMMANDS } from "./definitions/tenants-commands.ts";
import { TRANSFER_COMMANDS } from "./definitions/transfer-commands.ts";
import { UPLOADS_COMMANDS } from "./definitions/uploads-commands.ts";

/** All commands, for parsing, help and completion. `commands/main.ts` and `diminuendo.js` run them. */
export const COMMANDS: readonly Command[] = [
  ...EVERYDAY_COMMANDS,
  ...SESSIONS_COMMANDS,
  ...UPLOADS_COMMANDS,
  ...PEOPLE_COMMANDS,
  ...RESOURCES_COMMANDS,
  ...TRANSFER_COMMANDS,
  ...BACKGROUND_COMMANDS,
  ...ROOMS_COMMANDS,
  ...REPORTS_COMMANDS,
  ...TENANTS_COMMANDS,
  ...GATEWAYS_COMMANDS,
  ...OPERATIONS_COMMANDS,
];

/** Prefixes that several commands share, for example `sessions` and `operator domains`. */
export const GROUPS: readonly string[] = [
  ...new Set(
    COMMANDS.flatMap(({ name }) => name.split(" ").flatMap((_, index, words) => (index === 0 ? [] : words.slice(0, index).join(" ")))),
  ),
];
