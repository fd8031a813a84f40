import type { Spec } from "../../spec/spec.ts";
import type { Json, JsonObject } from "../../trace/format.ts";
import { isObject } from "../../trace/match.ts";
import { call } from "../../wire/http.ts";
import type { HttpResponse } from "../../wire/peer.ts";
import { openSocket } from "../../wire/socket.ts";
import { UnusableTarget } from "../target.ts";
import type { Identity, Offer, OfferedAgent, User } from "./offer.ts";

/** Time for each frame of the greeting. */
const TIMEOUT_MS = 10_000;
/** Maximum number of frames up to `authenticated`, and of pages of agents. */
const MAX = 10;
const UNAUTHORIZED = 401;
const ME = "/api/v1/me";
/** Token for a gateway without authentication, if none is given. */
const ANY_TOKEN = "no-token-needed";

/** Finds out what a running gateway offers. Only reads, and with `isCoreOnly` only from `/ws` if that works. @throws UnusableTarget */
export async function probeGateway(spec: Spec, url: string, tokens: ReadonlyMap<string, string>, isCoreOnly = false): Promise<Offer> {
  // `requiresAuth` is false for every connection that has a token.
  const greeting = await readGreeting(url, undefined);
  const requiresAuth = greeting.get("welcome")?.["requiresAuth"] !== false;
  const token = tokens.get("owner") ?? (requiresAuth ? undefined : ANY_TOKEN);
  if (token === undefined) {
    const answer = greeting.has("welcome") ? null : await get(url, ME, undefined);
    if (answer !== null && answer.status !== UNAUTHORIZED) throw noGateway(url, answer);
    throw new UnusableTarget(`${url} requires authentication: give an owner's token or API key with --token.`);
  }
  const readMe = async (given: string) => (isCoreOnly ? null : get(url, ME, given).catch(() => null));
  const me = await readMe(token);
  const agents = me === null ? [] : await readAgents(url, token);
  const owner = identityOf(spec, "owner", token, await readUser(url, "owner", token, me));
  const others: Identity[] = [];
  for (const [name, given] of tokens) {
    if (name === "owner" || (name !== "stranger" && !spec.gateway.roles.some((role) => role.name === name))) continue;
    const other = await readUser(url, name, given, await readMe(given));
    verifyPart(name, other, owner);
    others.push(identityOf(spec, name, given, other));
  }
  return {
    requiresAuth,
    identities: [owner, ...others],
    hasRest: userIn(me?.body) !== null || agents.length > 0,
    agents,
    ratePolicy: me?.headers["ratelimit-policy"] ?? null,
    time: Number(greeting.get("connected")?.["ts"]) || Date.parse(me?.headers["date"] ?? "") || Date.now(),
  };
}

/** @throws UnusableTarget if a user cannot play the part of an identity */
function verifyPart(name: string, { userId, role, tenantId }: User, owner: User): void {
  const isColleague = tenantId === owner.tenantId;
  if (name === "stranger" ? !isColleague && role === "owner" : isColleague && role === name) return;
  const wanted = name === "stranger" ? `the owner of another tenant than ${owner.tenantId}` : `a ${name} of tenant ${owner.tenantId}`;
  throw new UnusableTarget(`--token ${name}=… must be of ${wanted}, but is of ${userId}, ${role} of tenant ${tenantId}.`);
}

function identityOf({ gateway }: Spec, name: string, token: string, user: User): Identity {
  const expected = gateway.roles.find((role) => role.name === (name === "stranger" ? "owner" : name))?.permissions ?? [];
  return { ...user, name, token, withheld: expected.filter((permission) => !user.permissions.includes(permission)) };
}

/** Returns the user of a token. @param known the answer to `GET /api/v1/me` with it, if any @throws UnusableTarget */
async function readUser(url: string, name: string, token: string, known: HttpResponse | null): Promise<User> {
  // A server may implement only one of the two transports.
  const user = userIn(known?.body) ?? userIn((await readGreeting(url, token)).get("authenticated")?.["identity"]);
  if (user !== null) return user;
  const me = known ?? (await get(url, ME, token));
  const code = isObject(me.body) ? me.body["code"] : undefined;
  if (typeof code !== "string") throw noGateway(url, me);
  throw new UnusableTarget(`${url} rejects the token of "${name}" with ${me.status} ${code.slice(0, 64)}.`);
}

function noGateway(url: string, { status }: HttpResponse): UnusableTarget {
  return new UnusableTarget(
    `${url} is no gateway: /ws cannot be opened or does not send \`welcome\`, \`connected\` and \`authenticated\` with an identity (WS-HELLO-1, WS-AUTH-1), and GET ${ME} answers ${status} without a user. Check the address and its path prefix.`,
  );
}

function userIn(value: Json | undefined): User | null {
  if (!isObject(value)) return null;
  const { userId, tenantId, email, role, permissions } = value;
  if (typeof userId !== "string" || typeof tenantId !== "string") return null;
  return {
    userId,
    tenantId,
    email: String(email),
    role: String(role),
    permissions: Array.isArray(permissions) ? permissions.map(String) : [],
  };
}

/** Returns the first frames of `/ws` by their type; none if it cannot be opened. */
async function readGreeting(url: string, token: string | undefined): Promise<Map<Json | undefined, JsonObject>> {
  const frames = new Map<Json | undefined, JsonObject>();
  const peer = await openSocket({ url: `${url}/ws`, headers: bearer(token), offer: [] });
  if ("status" in peer) return frames;
  const last = token === undefined ? "connected" : "authenticated";
  for (let count = 0; count < MAX && !frames.has(last); count++) {
    const incoming = await peer.next(TIMEOUT_MS);
    if (incoming?.kind !== "frame" || !isObject(incoming.frame)) break;
    frames.set(incoming.frame["type"], incoming.frame);
  }
  peer.cut();
  return frames;
}

async function readAgents(url: string, token: string): Promise<OfferedAgent[]> {
  const agents: OfferedAgent[] = [];
  let query = "";
  for (let page = 0; page < MAX; page++) {
    const { body } = await get(url, `/api/v1/agents${query}`, token);
    if (!isObject(body) || !Array.isArray(body["items"])) break;
    for (const { agentType, runtime, isDefault } of body["items"].filter(isObject)) {
      agents.push({ agentType: String(agentType), runtime: String(runtime), isDefault: isDefault === true });
    }
    if (typeof body["nextCursor"] !== "string") break;
    query = `?cursor=${encodeURIComponent(body["nextCursor"])}`;
  }
  return agents;
}

/** @throws UnusableTarget if nothing responds */
async function get(url: string, path: string, token: string | undefined): Promise<HttpResponse> {
  try {
    return await call({ url: url + path, method: "GET", headers: bearer(token) });
  } catch (error) {
    const { message, code } = error as NodeJS.ErrnoException;
    throw new UnusableTarget(`Cannot reach ${url}: ${message || code}`);
  }
}

function bearer(token: string | undefined): Record<string, string> {
  return token === undefined ? {} : { authorization: `Bearer ${token}` };
}
