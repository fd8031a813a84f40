import { CURSORS, EXTENSIONS } from "../protocol.ts";
import { ConnectionRejected } from "./host.ts";

/** The variant of the protocol that a client speaks. */
export interface Dialect {
  /** Whether the client has asked for extensions. */
  readonly isExtended: boolean;
  /** Whether events have their cursor as a second argument. */
  readonly hasCursors: boolean;
}

/** The query parameter `t` of `python-socketio`: seconds with a fraction. `socket.io-client` sends letters and digits. */
const PYTHON_TIME = /^\d+\.\d+$/;

/**
 * Reads the dialect from the query of a client's first request. `python-socketio` fails on arguments that a handler does not declare, and
 * does not resume by itself, so it gets cursors only if it asks for them or for extensions.
 *
 * @throws ConnectionRejected
 */
export function dialectOf(query: Readonly<Record<string, unknown>>): Dialect {
  const isExtended = query[EXTENSIONS] !== undefined;
  const asked = query[CURSORS];
  if (asked === undefined) return { isExtended, hasCursors: isExtended || !PYTHON_TIME.test(String(query["t"])) };
  if (asked !== "0" && asked !== "1") throw new ConnectionRejected("INVALID_REQUEST", `The query parameter ${CURSORS} must be 0 or 1.`);
  return { isExtended, hasCursors: asked === "1" };
}
