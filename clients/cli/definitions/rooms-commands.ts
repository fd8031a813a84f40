import type { Command } from "./command.ts";
import { COMMON } from "./shared-options.ts";

const ROOM = { name: "ROOM" };

/** Commands for rooms. */
export const ROOMS_COMMANDS: readonly Command[] = [
  { name: "rooms list", about: "list the rooms that you may see", example: "diminuendo rooms list", options: COMMON },
  {
    name: "rooms show",
    about: "show a room with its events, agents and participants",
    example: "diminuendo rooms show lobby",
    arguments: [ROOM],
    options: COMMON,
  },
  {
    name: "rooms create",
    about: "create a room",
    details: "Without --event and --file, the room accepts any event. Options replace the same fields of the file.",
    example: "diminuendo rooms create lobby --name Lobby --event message --history 100",
    arguments: [ROOM],
    options: {
      name: { type: "string", value: "NAME", about: "display name (default: the ID)" },
      description: { type: "string", value: "TEXT", about: "purpose of the room" },
      event: { type: "string", value: "NAME", about: "event that the room accepts; repeat it for several", multiple: true },
      history: { type: "string", value: "COUNT", about: "number of events of each name that the room stores (default: none)" },
      "max-size": { type: "string", value: "COUNT", about: "maximum number of people (default: unlimited)" },
      private: { type: "boolean", about: "admit only those who are invited" },
      file: { type: "string", value: "FILE", about: "JSON file with the fields of the room, for example schemas and agents" },
      ...COMMON,
    },
  },
  {
    name: "rooms delete",
    about: "delete a room with its events",
    example: "diminuendo rooms delete lobby --yes",
    arguments: [ROOM],
    options: { yes: { type: "boolean", about: "do not ask" }, ...COMMON },
  },
  {
    name: "rooms invite",
    about: "invite a member of the tenant to a room",
    example: "diminuendo rooms invite lobby $ID",
    arguments: [ROOM, { name: "USER" }],
    options: COMMON,
  },
  {
    name: "rooms uninvite",
    about: "withdraw an invitation to a room",
    example: "diminuendo rooms uninvite lobby $ID",
    arguments: [ROOM, { name: "USER" }],
    options: COMMON,
  },
  {
    name: "rooms send",
    about: "send an event to a room, or to inbox:USER",
    details: "DATA is JSON, and null if it is omitted. With -, it is read from standard input.",
    example: `diminuendo rooms send lobby message '{"text": "Hello"}'`,
    arguments: [ROOM, { name: "EVENT" }, { name: "DATA", isOptional: true }],
    options: COMMON,
  },
  {
    name: "rooms watch",
    about: "join a room and print its events as they arrive",
    details: "Misses no event when the connection breaks. With --json, each line is one event.",
    example: "diminuendo rooms watch lobby --event message --all",
    arguments: [ROOM],
    options: {
      event: { type: "string", value: "NAME", about: "print only these events; repeat it for several", multiple: true },
      all: { type: "boolean", about: "begin with all events that the room stores" },
      limit: { type: "string", value: "COUNT", about: "exit after this number of events" },
      ...COMMON,
    },
  },
];
