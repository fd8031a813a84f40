import { RoomsFile as validateFile } from "../../../generated/gateway/config-validators.js";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { ErrorDetail } from "../../../generated/gateway/types.ts";
import { explain } from "../../../generated/runtime/validation.ts";

const ROOM_ID = new RegExp(SCALARS.RoomId.pattern);

/** Whether a text can be the ID of a room. */
export function isRoomId(id: string): boolean {
  return ROOM_ID.test(id) && id.length <= SCALARS.RoomId.maxLength && !/^\.{0,2}$/.test(id);
}

/** Returns the fields of a room that do not match the spec, with paths below it. Pure. */
export function specViolations(room: unknown): ErrorDetail[] {
  if (validateFile({ room })) return [];
  return explain(validateFile.errors).map(({ path, message }) => ({ path: path.slice("/room".length), message }));
}
