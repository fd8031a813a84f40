import type { CheckContext } from "../../runner/check-context.ts";
import { type Connection, verify } from "../../runner/connection.ts";
import type { Json, JsonObject } from "../../trace/format.ts";
import { isObject } from "../../trace/match.ts";

/** Numbers of the nodes in a cluster of three. */
export const NODES = [1, 2, 3];

/** A call on `/stream`. */
export interface StreamCall {
  method: string;
  params: JsonObject;
}

let calls = 0;

/** Opens a connection to `/stream`. */
export function openStream(context: CheckContext, rule: string, node?: number | "leader" | "follower", as = "full"): Promise<Connection> {
  return context.open({ path: "/stream", service: "concordance", as, ...(node === undefined ? {} : { node }) }, rule);
}

/**
 * Sends calls without waiting for responses in between. Resolves with the responses in the order of the calls.
 *
 * @param onAnswer called for each response as it arrives, since the connection may close before the last one
 * @throws RuleBroken
 */
export async function callAll(
  connection: Connection,
  wanted: readonly StreamCall[],
  rule: string,
  withinMs?: number,
  onAnswer: (answer: JsonObject) => void = () => undefined,
): Promise<JsonObject[]> {
  const places = new Map<Json | undefined, number>();
  for (const [place, { method, params }] of wanted.entries()) {
    calls += 1;
    const id = `all-${calls}`;
    places.set(id, place);
    connection.send({ jsonrpc: "2.0", id, method, params });
  }
  const answers: JsonObject[] = [];
  let missing = wanted.length;
  while (missing > 0) {
    const frame = await connection.next(rule, withinMs);
    const place = places.get(frame["id"]);
    if (place === undefined) continue;
    answers[place] = frame;
    onAnswer(frame);
    missing -= 1;
  }
  return answers;
}

/** Returns the next change of a subscription. Skips progress notifications and responses. @throws RuleBroken */
export async function nextChange(connection: Connection, rule: string, withinMs?: number): Promise<JsonObject> {
  const { params } = await connection.until({ method: "watch/change" }, rule, new Map(), withinMs);
  verify(isObject(params), rule, "A change has no parameters.", params);
  return params;
}

/** Reads all entries of a namespace page by page, with linearizable consistency. @throws RuleBroken */
export async function allEntries(
  context: CheckContext,
  namespace: string,
  rule: string,
  node?: number | "leader" | "follower",
): Promise<JsonObject[]> {
  const found: JsonObject[] = [];
  let cursor = "";
  do {
    const path = `/api/v1/kv/${encodeURIComponent(namespace)}?consistency=linearizable${cursor}`;
    const { status, body } = await context.request({
      service: "concordance",
      method: "GET",
      path,
      ...(node === undefined ? {} : { node }),
    });
    verify(status === 200 && isObject(body) && Array.isArray(body["items"]), rule, "Listing the entries failed.", body);
    found.push(...(body["items"] as JsonObject[]));
    cursor = body["nextCursor"] === null ? "" : `&cursor=${String(body["nextCursor"])}`;
  } while (cursor !== "");
  return found;
}

/** Reads all changes of a namespace since a revision, page by page. @throws RuleBroken */
export async function allChanges(
  context: CheckContext,
  namespace: string,
  since: number,
  rule: string,
  node?: number | "leader" | "follower",
): Promise<JsonObject[]> {
  const found: JsonObject[] = [];
  for (let from = since; ;) {
    const path = `/api/v1/changes?namespace=${encodeURIComponent(namespace)}&since=${from}`;
    const { status, body } = await context.request({
      service: "concordance",
      method: "GET",
      path,
      ...(node === undefined ? {} : { node }),
    });
    verify(status === 200 && isObject(body) && Array.isArray(body["changes"]), rule, "Reading the changes failed.", body);
    if (body["changes"].length === 0) return found;
    found.push(...(body["changes"] as JsonObject[]));
    from = Number(body["revision"]);
  }
}

/** Returns `count` writes to one namespace. Each writes a number to its own key. */
export function numberedWrites(namespace: string, count: number, from = 0): StreamCall[] {
  return Array.from({ length: count }, (_, index) => {
    const value = from + index;
    return { method: "kv/set", params: { namespace, key: String(value).padStart(6, "0"), value } };
  });
}

/** Returns the current leader and followers. */
export async function currentRoles(context: CheckContext): Promise<{ leader: number; followers: number[] }> {
  const url = await context.servers.url("concordance", "leader");
  const urls = await Promise.all(NODES.map((node) => context.servers.url("concordance", node)));
  const leader = urls.indexOf(url) + 1;
  return { leader, followers: NODES.filter((node) => node !== leader) };
}
