import { createHash, randomUUID } from "node:crypto";
import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { findOperation } from "../../monitors/rest-shape.ts";
import type { Json, JsonObject } from "../../trace/format.ts";
import { isObject, objectMembers } from "../../trace/match.ts";
import { jsonOrText } from "../../wire/body.ts";
import type { HttpResponse } from "../../wire/peer.ts";
import { prefixOf, withoutPrefix } from "../../wire/prefix.ts";
import { agentsFile } from "../agents-file.ts";
import { type FrameFilter, MissingPrerequisite, type Outgoing, type TrafficFilter } from "../target.ts";
import { type Action, actionOfCall, actionOfMessage, actionOfRequest } from "./actions.ts";
import { type Identity, LACKS, type Offer } from "./offer.ts";

/** Events that all connections of a tenant or a user get. */
const ANNOUNCEMENT = /^(session_(created|updated|archived|unarchived|deleted)|member_updated|automation_run|inbox_\w+|flags_changed)$/;
/** Agents that checks expect to be the built-in ones. An agent of the same name that calls a model would cost money. */
const DEMO_AGENTS: ReadonlySet<Json> = new Set(["echo", "coding-agent"]);
const DEFAULT_AGENT = "coding-agent";
const TEST_AGENTS: ReadonlySet<Json> = new Set(Object.keys(agentsFile(null)));
const MODEL_AGENTS: ReadonlySet<Json> = new Set(Object.keys(agentsFile("")).filter((name) => !TEST_AGENTS.has(name)));
/** Messages about the whole tenant, with which checks of the core profile change nothing. */
const CORE_LISTS: ReadonlySet<Json | undefined> = new Set(["list_sessions", "manage_members"]);
const TOO_MANY_REQUESTS = 429;
const CREATED = 201;

/** Fields whose value is the ID of a user. */
const USER_FIELD = /^userId$|By$/;
/** No field of the protocol is nested deeper. A faulty server may send any depth. */
const MAX_FIELD_DEPTH = 16;

export interface SharedTenantOptions {
  url: string;
  protocol: ProtocolModel;
  offer: Offer;
  /** Name by which the check knows the tenant. */
  tenant: string;
  /** True for a check of the core profile. */
  core: boolean;
  /** Takes one of the failed attempts to authenticate that the run may make. Returns false if none is left. */
  takeAttempt(): boolean;
}

/**
 * The traffic of one check in a tenant that has other data and other clients. It stops the check before it sends what the gateway does not
 * offer or what could touch that data, and hides what the others do.
 */
export class SharedTenant implements TrafficFilter {
  /** Sessions that the check has created, with their creator. */
  readonly sessions = new Map<string, Identity>();
  readonly #options: SharedTenantOptions;
  /** JSON-RPC IDs of the calls over HTTP that create a session. Their responses arrive on a stream. */
  readonly #creatingOverHttp = new Set<Json | undefined>();
  readonly #salt = randomUUID();

  constructor(options: SharedTenantOptions) {
    this.#options = options;
  }

  open({ path, headers }: Outgoing, offered: readonly string[] | null): FrameFilter {
    const { protocol } = this.#options;
    const token = bearerIn(headers) ?? offered?.find((one) => one.startsWith("bearer."))?.slice("bearer.".length);
    let caller = this.#identify(token);
    const isAcp = isAcpPath(path);
    if (offered === null && !isAcp) {
      this.#requireRest();
      this.#permit(actionOfRequest(protocol, "GET", path, undefined), caller);
    }
    const creating = isAcp && offered === null ? this.#creatingOverHttp : new Set<Json | undefined>();
    return {
      sending: (message) => {
        const action = isAcp ? actionOfCall(message) : actionOfMessage(protocol, message);
        const named = typeof action.token === "string" ? this.#identify(action.token) : undefined;
        // A connection cannot become somebody else's.
        caller ??= named;
        const isCoreList = this.#options.core && CORE_LISTS.has(message["type"]);
        this.#permit({ ...action, isConfined: action.isConfined || isCoreList }, caller);
        if (action.creates) creating.add(message[isAcp ? "id" : "ref"]);
      },
      isForeign: (frame) => {
        const message = offered === null ? objectMembers(frame["data"]) : frame;
        const key = isAcp ? ("method" in message ? undefined : message["id"]) : message["ref"];
        if (key !== undefined && creating.delete(key)) {
          this.#created(isAcp ? objectMembers(message["result"])["sessionId"] : objectMembers(message["session"])["id"], caller);
        }
        if (offered === null || "ref" in frame || !ANNOUNCEMENT.test(String(frame["type"]))) return false;
        const text = JSON.stringify(frame);
        return !this.sessions.keys().some((id) => text.includes(id));
      },
      isWaiting: () => creating.size > 0,
      shown: (frame) => this.#aliased(frame) as JsonObject,
    };
  }

  async request(outgoing: Outgoing, send: (outgoing: Outgoing) => Promise<HttpResponse>): Promise<HttpResponse> {
    const { protocol } = this.#options;
    const { method, path, headers } = outgoing;
    const body = outgoing.body === undefined ? undefined : jsonOrText(outgoing.body);
    const token = bearerIn(headers);
    const isAcp = isAcpPath(path);
    if (!isAcp) this.#requireRest();
    const isPublic = token === undefined && !isAcp && findOperation(protocol, method, path)?.authenticated !== true;
    const caller = isPublic ? undefined : this.#identify(token);
    const action = isAcp ? actionOfCall(objectMembers(body)) : actionOfRequest(protocol, method, path, body);
    this.#permit(action, caller);
    if (isAcp && action.creates) this.#creatingOverHttp.add(objectMembers(body)["id"]);
    const answer = await send({ ...outgoing, headers: this.#withOwnKey(headers) });
    if (answer.status === TOO_MANY_REQUESTS && "ratelimit-policy" in answer.headers) throw new MissingPrerequisite(LACKS.noRateLimit);
    if (action.creates && answer.status === CREATED) this.#created(objectMembers(answer.body)["id"], caller);
    return { ...answer, headers: this.#aliased(answer.headers) as Record<string, string>, body: this.#aliased(answer.body) };
  }

  /** Returns the identity of a token; undefined if the gateway must not accept it. @throws MissingPrerequisite */
  #identify(token: string | undefined): Identity | undefined {
    const { offer, core, takeAttempt } = this.#options;
    const identity = offer.identities.find((one) => one.token === token);
    if (identity !== undefined) return identity;
    if (!offer.requiresAuth && core) return offer.identities[0];
    if (!offer.requiresAuth) throw new MissingPrerequisite(LACKS.authentication);
    if (token !== undefined && !takeAttempt()) throw new MissingPrerequisite(LACKS.failedAttempts);
    return undefined;
  }

  /** @throws MissingPrerequisite */
  #permit({ isConfined, permissions, creates, agentType }: Action, caller: Identity | undefined): void {
    if (!isConfined) throw new MissingPrerequisite(LACKS.ownTenant);
    if (caller === undefined) return;
    // A session that cannot be deleted would stay.
    const needed = creates && caller.name === "owner" ? [...permissions, "session:delete"] : permissions;
    const withheld = needed.find((permission) => caller.withheld.includes(permission));
    if (withheld !== undefined) throw new MissingPrerequisite(LACKS.permission(caller.name, withheld));
    if (agentType !== undefined) this.#permitAgent(agentType);
  }

  /** @throws MissingPrerequisite */
  #permitAgent(agentType: Json): void {
    const name = agentType ?? DEFAULT_AGENT;
    // Without a catalogue, rely on CORE-ECHO-1.
    if (name === "echo" && !this.#options.offer.hasRest) return;
    if (MODEL_AGENTS.has(name)) throw new MissingPrerequisite(LACKS.modelAgent);
    const agent = this.#options.offer.agents.find((one) => one.agentType === name);
    const isUsable = DEMO_AGENTS.has(name)
      ? agent?.runtime === "demo" && (agentType !== null || agent.isDefault)
      : // Checks use any other name as that of an unknown agent.
        TEST_AGENTS.has(name) === (agent !== undefined);
    if (!isUsable) throw new MissingPrerequisite(LACKS.testAgents);
  }

  /** @throws MissingPrerequisite */
  #requireRest(): void {
    if (!this.#options.offer.hasRest) throw new MissingPrerequisite(LACKS.rest);
  }

  #created(id: Json | undefined, caller: Identity | undefined): void {
    if (typeof id === "string" && id !== "") this.sessions.set(id, caller ?? this.#options.offer.identities[0]);
  }

  /** Replaces a valid idempotency key, which an earlier run has used, by one that is as long or longer. */
  #withOwnKey(headers: Record<string, string>): Record<string, string> {
    const key = headers["idempotency-key"];
    if (key === undefined || !/^[\w-]+$/.test(key)) return headers;
    const own = createHash("sha256").update(`${this.#salt}${key}`).digest("hex");
    return { ...headers, "idempotency-key": own.padEnd(key.length, "k") };
  }

  #aliased(value: Json): Json {
    const { url, offer, tenant } = this.#options;
    return isObject(value) ? withAliases(value, offer.identities, tenant, prefixOf(url)) : value;
  }
}

function isAcpPath(path: string): boolean {
  return path.split("?")[0] === "/acp";
}

function bearerIn(headers: Record<string, string>): string | undefined {
  return headers["authorization"]?.replace(/^Bearer +/i, "");
}

/** Renames the users, tenants and links of a running gateway to those that checks expect, which a gateway started by the suite has. */
function withAliases(value: Json, identities: readonly Identity[], tenant: string, prefix: string, depth = 0): Json {
  if (typeof value === "string") return withoutPrefix(value, prefix);
  if (depth > MAX_FIELD_DEPTH) return value;
  const inner = (one: Json) => withAliases(one, identities, tenant, prefix, depth + 1);
  if (Array.isArray(value)) return value.map(inner);
  if (!isObject(value)) return value;
  const renamed = (field: string, one: Json) => aliasOf(field, one, value, identities, tenant) ?? inner(one);
  return Object.fromEntries(Object.entries(value).map(([field, one]) => [field, renamed(field, one)]));
}

function aliasOf(field: string, value: Json, parent: JsonObject, identities: readonly Identity[], tenant: string): string | undefined {
  if (typeof value !== "string") return undefined;
  if (field === "tenantId") {
    const found = identities.find(({ tenantId }) => tenantId === value);
    return found && (found.name === "stranger" ? `${tenant}-2` : tenant);
  }
  if (field === "email") {
    const found = identities.find(({ userId, email }) => userId === parent["userId"] && email === value);
    return found && `${expectedUserId(found)}@example.com`;
  }
  const found = USER_FIELD.test(field) ? identities.find(({ userId }) => userId === value) : undefined;
  return found && expectedUserId(found);
}

function expectedUserId({ name }: Identity): string {
  return name === "stranger" ? "owner" : name;
}
