import type { ArchivePart } from "./archive-part.ts";
import { automations } from "./automations.ts";
import { files } from "./files.ts";
import { projects } from "./projects.ts";
import { repositories } from "./repositories.ts";
import { roles } from "./roles.ts";
import { rooms } from "./rooms.ts";
import { settings } from "./settings.ts";
import { skills } from "./skills.ts";

/** The kinds of items that sessions depend on. */
export const FIRST_PARTS = [repositories] as readonly ArchivePart[];

/** The other kinds of items beside sessions. Each follows those that it depends on: files follow the setting of their quota. */
export const PARTS = [projects, settings, files, skills, roles, rooms, automations] as readonly ArchivePart[];
