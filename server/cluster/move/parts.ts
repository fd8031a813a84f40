import { CONFIGURATION_PART } from "../configuration/move-configuration.ts";
import type { DataPart } from "../database/data-part.ts";
import { ACCOUNTS_PART } from "../identity/move-accounts.ts";
import { ROOMS_PART } from "../rooms/rooms-part.ts";

/** Parts that are moved after the platform, the registries, the sessions and the files, in this order. */
export const DATA_PARTS: readonly DataPart[] = [CONFIGURATION_PART, ACCOUNTS_PART, ROOMS_PART];
