import { setTimeout as delay } from "node:timers/promises";
import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { objectMembers } from "../trace/match.ts";
import { call } from "../wire/http.ts";
import { bearer, type Server } from "./conversation.ts";
import { openWs } from "./send-cases.ts";

const FIRST_ERROR = 400;
const UNAVAILABLE = 503;
const ATTEMPTS = 20;
const PAUSE_MS = 1000;
/** Sizes on the disk change without a request. */
const MEASURED = "/api/v1/storage";

/** Returns all readable data of a gateway and one of its sessions as text, to detect changes. */
export async function gatewayState(protocol: ProtocolModel, server: Server, session: string): Promise<string> {
  const readable = protocol.operations.filter(
    ({ method, path, permission, sessionParameter, parameters }) =>
      method === "GET" &&
      permission !== null &&
      !path.startsWith(MEASURED) &&
      parameters.every(({ in: where, name, required }) => !required || (where === "path" && name === sessionParameter)) &&
      (sessionParameter !== null || !path.includes("{")),
  );
  const read = async ({ path, sessionParameter }: (typeof readable)[number]) => {
    const { status, body } = await get(server, `${path.replace(`{${sessionParameter}}`, session)}`);
    // An error has the ID of its request.
    return [path, status, status < FIRST_ERROR ? body : objectMembers(body)["code"]];
  };
  const archived = await get(server, "/api/v1/sessions?includeArchived=true");
  return JSON.stringify([...(await Promise.all(readable.map(read))), archived.body, await members(protocol, server)]);
}

/** Returns the revision of the store, which every write increments, and the cluster members. */
export async function concordanceState(server: Server): Promise<string> {
  const entries = objectMembers((await get(server, "/api/v1/kv/tenant:nobody")).body);
  const cluster = objectMembers((await get(server, "/api/v1/cluster/status")).body);
  const ids = (cluster["members"] as { nodeId: string; voter: boolean }[]).map(({ nodeId, voter }) => [nodeId, voter]);
  return JSON.stringify([entries["revision"], cluster["leader"], ids]);
}

async function members(protocol: ProtocolModel, server: Server): Promise<unknown> {
  const conversation = await openWs(protocol, server);
  conversation.say({ type: "manage_members", action: "list", ref: "members" });
  const answer = await conversation.hear((frame) => frame["ref"] === "members");
  conversation.end();
  return answer;
}

/** Reads a path. A busy server may be unable to for a moment, which is not a change of what it holds. */
async function get(server: Server, path: string) {
  for (let attempt = 1; ; attempt++) {
    const response = await call({ url: server.url + path, method: "GET", headers: bearer(server) });
    if (response.status !== UNAVAILABLE || attempt === ATTEMPTS) return response;
    await delay(PAUSE_MS);
  }
}
