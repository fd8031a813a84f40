import { call } from "../../wire/http.ts";
import { objectMembers } from "./actions.ts";
import type { Identity, Offer } from "./offer.ts";

const NOT_FOUND = 404;
const FIRST_ERROR = 400;

/** Deletes the sessions that a check has created. Returns the IDs of those that remain. */
export async function removeSessions(url: string, offer: Offer, sessions: ReadonlyMap<string, Identity>): Promise<string[]> {
  const remaining: string[] = [];
  for (const [id, creator] of sessions) {
    const { token } = creator.name === "stranger" ? creator : offer.identities[0];
    const send = (method: string) =>
      call({ url: `${url}/api/v1/sessions/${encodeURIComponent(id)}`, method, headers: { authorization: `Bearer ${token}` } });
    try {
      const { status, body } = await send("GET");
      if (status === NOT_FOUND) continue;
      // A faulty server may have answered with a session that existed before.
      const isNew = new Date(objectMembers(body)["createdAt"] as string | number).getTime() >= offer.time;
      if (!isNew || (await send("DELETE")).status >= FIRST_ERROR) remaining.push(id);
    } catch {
      remaining.push(id);
    }
  }
  return remaining;
}
