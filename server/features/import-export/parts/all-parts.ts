import type { ArchivePart } from "./archive-part.ts";
import { automations } from "./automations.ts";
import { files } from "./files.ts";
import { projects } from "./projects.ts";
import { roles } from "./roles.ts";
import { rooms } from "./rooms.ts";
import { settings } from "./settings.ts";
import { skills } from "./skills.ts";

/** The kinds of items beside sessions. Each follows those that it depends on: files follow the setting of their quota. */
export const PARTS = [projects, settings, files, skills, roles, rooms, automations] as readonly ArchivePart[];
