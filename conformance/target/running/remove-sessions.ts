import type { Json, JsonObject } from "../../trace/format.ts";
import { objectMembers } from "../../trace/match.ts";
import { call } from "../../wire/http.ts";
import { openSocket } from "../../wire/socket.ts";
import type { Identity, Offer } from "./offer.ts";

const NOT_FOUND = 404;
const FIRST_ERROR = 400;
const TIMEOUT_MS = 10_000;

/** Deletes a session if `isNew` accepts it. Resolves with true if it no longer exists. */
type Removal = (url: string, headers: Record<string, string>, id: string, isNew: (session?: Json) => boolean) => Promise<boolean>;

/** Deletes the sessions that a check has created. Returns the IDs of those that remain. */
export async function removeSessions(url: string, offer: Offer, sessions: ReadonlyMap<string, Identity>): Promise<string[]> {
  // A faulty server may have answered with a session that existed before.
  const isNew = (session?: Json) => {
    const time = new Date(objectMembers(session)["createdAt"] as string | number).getTime();
    // A server may round times down to seconds.
    return time >= offer.time || time === offer.time - (offer.time % 1000);
  };
  const remove = offer.hasRest ? overRest : overSocket;
  const remaining: string[] = [];
  for (const [id, creator] of sessions) {
    const { token } = creator.name === "stranger" ? creator : offer.identities[0];
    if (!(await remove(url, { authorization: `Bearer ${token}` }, id, isNew).catch(() => false))) remaining.push(id);
  }
  return remaining;
}

const overRest: Removal = async (url, headers, id, isNew) => {
  const send = (method: string) => call({ url: `${url}/api/v1/sessions/${encodeURIComponent(id)}`, method, headers });
  const { status, body } = await send("GET");
  return status === NOT_FOUND || (isNew(body) && (await send("DELETE")).status < FIRST_ERROR);
};

const overSocket: Removal = async (url, headers, sessionId, isNew) => {
  const peer = await openSocket({ url: `${url}/ws`, headers, offer: [] });
  if ("status" in peer) return false;
  const deadline = performance.now() + TIMEOUT_MS;
  const next = async (type: string): Promise<JsonObject> => {
    while (performance.now() < deadline) {
      const incoming = await peer.next(deadline - performance.now());
      if (incoming?.kind !== "frame") break;
      const frame = objectMembers(incoming.frame);
      if (frame["type"] === "error" || (frame["type"] === type && (frame["sessionId"] ?? sessionId) === sessionId)) return frame;
    }
    throw new Error(`The server did not send ${type}.`);
  };
  const ask = (type: string, reply: string) => {
    peer.send(JSON.stringify({ type, sessionId }));
    return next(reply);
  };
  try {
    await next("authenticated");
    const { code, session } = await ask("join_session", "state_snapshot");
    return code === "SESSION_NOT_FOUND" || (isNew(session) && (await ask("delete_session", "session_deleted"))["type"] !== "error");
  } finally {
    peer.cut();
  }
};
