import { RoomsFile as ROOMS_SHAPE } from "../../../generated/gateway/file-shapes.ts";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { PredefinedRoom, RoomsFile } from "../../../generated/gateway/types.ts";
import { unknownFields } from "../../../generated/runtime/shape.ts";
import { unknownNameProblem } from "../../../packages/strings/unknown-name.ts";
import { ConfigError } from "../../core/config/environment.ts";
import { parseSettingsFile, readSettingsFile } from "../../core/config/settings-file.ts";
import { isRecord } from "../../core/util/objects.ts";
import { isRoomId, settingsProblems, specViolations } from "./check-settings.ts";
import { settingsOf } from "./room-record.ts";
import { schemaProblem } from "./schemas/compiled-schemas.ts";

const VARIABLE = "ROOMS_FILE";

/**
 * Reads the predefined rooms from the file given by `ROOMS_FILE`.
 *
 * @throws ConfigError listing all problems
 */
export async function readRoomsFile(path: string): Promise<RoomsFile> {
  return parseRoomsFile(await readSettingsFile(VARIABLE, path), path);
}

/**
 * Parses and validates a file of rooms. Pure.
 *
 * @param path file name used in error messages
 * @throws ConfigError listing all problems
 */
export function parseRoomsFile(text: string, path: string): RoomsFile {
  const file = parseSettingsFile(VARIABLE, text, path);
  if (!isRecord(file)) throw new ConfigError([`${VARIABLE}: ${path} must contain an object of rooms, like {"chat": {"name": "Chat"}}.`]);
  const problems = Object.entries(file).flatMap(([id, room]) =>
    roomProblems(id, room).map((problem) => `${VARIABLE}: ${path}: ${problem}`),
  );
  if (problems.length > 0) throw new ConfigError(problems);
  return file as RoomsFile;
}

function roomProblems(id: string, room: unknown): string[] {
  const name = JSON.stringify(id);
  if (!isRoomId(id)) {
    return [`${name} is not a valid room ID. Use 1 to ${SCALARS.RoomId.maxLength} lowercase letters, digits, ".", "_" and "-".`];
  }
  if (!isRecord(room)) return [`${name} must be an object with a "name".`];
  const violations = specViolations(room);
  const problemOf = (schema: object) => schemaProblem(JSON.stringify(schema));
  if (violations.length === 0) violations.push(...settingsProblems(settingsOf(room as unknown as PredefinedRoom), problemOf));
  if (violations.length > 0) return violations.map(({ path, message }) => `${name}: ${path.slice(1)} ${message}.`);
  // A misspelled field, such as that of the visibility, must not be ignored.
  return [...unknownFields(room, ROOMS_SHAPE.values ?? {})].map(
    (field) => `${name}: ${[...field.parents, field.name].join("/")} ${unknownNameProblem(field.name, field.known)}.`,
  );
}
