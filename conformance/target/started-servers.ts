import type { ServiceName } from "../trace/format.ts";
import { isObject } from "../trace/match.ts";
import { openSocket, SocketPeer } from "../wire/socket.ts";
import { type ConcordanceCluster, KEYS } from "./concordance-cluster.ts";
import type { GatewayServer } from "./gateway-server.ts";
import type { Issuer, TokenClaims } from "./issuer.ts";
import type { Lazy } from "./lazy.ts";
import { MissingPrerequisite, type NodeChoice, type ServerProcess, type TargetServers } from "./target.ts";

/** Timeout for each frame from the server. */
const FRAME_TIMEOUT_MS = 10_000;
const ADD_MEMBER_REF = "add";

export interface StartedServersOptions {
  gateway: Lazy<GatewayServer>;
  cluster: Lazy<ConcordanceCluster>;
  issuer: Issuer;
  tenant: string;
  /** Folder below which the gateway permits repositories. */
  repositoryRoot: string;
  localAddress: string | undefined;
  /** @param isRestarted whether the check has left the gateway newly started, and has not handled the new process itself */
  end(isRestarted: boolean): Promise<void>;
}

/** Lifetime of a short-lived token in seconds. */
const SHORT_LIFE_S = 3;
/** Identities named after their role. The owner adds them as members before their first use. */
const ROLES = ["admin", "billing_admin", "member", "viewer"];

/** Servers started by the suite, with a tenant and a client address for one check. */
export class StartedServers implements TargetServers {
  readonly localAddress: string | undefined;
  readonly names: Readonly<Record<string, string>>;
  readonly #options: StartedServersOptions;
  readonly #added = new Map<string, Promise<void>>();
  /** Tokens that outlast the check, by identity. */
  readonly #tokens = new Map<string, Promise<string>>();
  #isRestarted = false;

  constructor(options: StartedServersOptions) {
    this.#options = options;
    this.localAddress = options.localAddress;
    this.names = { tenant: options.tenant, repositoryRoot: options.repositoryRoot };
  }

  async url(service: ServiceName, node: NodeChoice = 1): Promise<string> {
    return service === "gateway" ? (await this.#options.gateway.get()).process.url : (await this.#options.cluster.get()).url(node);
  }

  async token(identity: string, service: ServiceName): Promise<string> {
    if (service === "concordance") return this.#key(identity);
    if (ROLES.includes(identity)) {
      const added = this.#added.get(identity) ?? this.#add(identity);
      this.#added.set(identity, added);
      await added;
    }
    const claims = this.#identities()[identity];
    if (claims === undefined) throw new MissingPrerequisite(`Unknown identity "${identity}".`);
    const token = this.#tokens.get(identity) ?? this.#options.issuer.token(claims);
    if (claims.expiresIn === undefined) this.#tokens.set(identity, token);
    return token;
  }

  async control(how: "kill" | "stop" | "start", service: ServiceName, node: NodeChoice = 1): Promise<void> {
    if (service === "concordance") return (await this.#options.cluster.get()).control(how, node);
    const gateway = await this.#options.gateway.get();
    this.#isRestarted = false;
    if (how === "start") await gateway.start();
    else await gateway.process.end(how === "kill" ? "SIGKILL" : "SIGTERM");
    this.#isRestarted = how === "start";
  }

  async process(service: ServiceName, node: NodeChoice = 1): Promise<ServerProcess> {
    this.#isRestarted = false;
    return service === "gateway" ? (await this.#options.gateway.get()).process : (await this.#options.cluster.get()).process(node);
  }

  end(): Promise<void> {
    return this.#options.end(this.#isRestarted);
  }

  #identities(): Readonly<Record<string, TokenClaims>> {
    const { tenant } = this.#options;
    return {
      owner: { user: "owner", tenant },
      ...Object.fromEntries(ROLES.map((role) => [role, { user: role, tenant }])),
      /** A user who is not a member. */
      newcomer: { user: "newcomer", tenant },
      /** The same user, with an address that the issuer has not verified. */
      unconfirmed: { user: "newcomer", tenant, isUnverified: true },
      /** Owner of another tenant, with the same user id. */
      stranger: { user: "owner", tenant: `${tenant}-2` },
      /** Operator of a gateway whose `OPERATORS` is `operator`, from a tenant that nobody else uses. */
      operator: { user: "operator", tenant: `${tenant}-4` },
      /** Owner of their own tenant, with the longest allowed `sub`. */
      "long-name": { user: "n".repeat(255), tenant: `${tenant}-3` },
      expired: { user: "owner", tenant, expiresIn: -60 },
      endless: { user: "owner", tenant, expiresIn: null },
      "short-lived": { user: "owner", tenant, expiresIn: SHORT_LIFE_S },
      "other-issuer": { user: "owner", tenant, issuer: "https://other.example" },
      forged: { user: "owner", tenant, isForged: true },
      "bad-tenant": { user: "owner", tenant: "../up" },
      "long-tenant": { user: "owner", tenant: "t".repeat(65) },
    };
  }

  #key(identity: string): string {
    const keys: Readonly<Record<string, string>> = { ...KEYS, owner: KEYS.full, unknown: "an-unknown-key" };
    const key = keys[identity];
    if (key === undefined) throw new MissingPrerequisite(`No key for identity "${identity}".`);
    return key;
  }

  async #add(role: string): Promise<void> {
    await addMember(await this.url("gateway"), await this.token("owner", "gateway"), { userId: role, role }, this.localAddress);
  }
}

/** Adds a member to the owner's tenant over `/ws`. @throws Error if the server does not */
async function addMember(
  url: string,
  token: string,
  member: { userId: string; role: string },
  localAddress: string | undefined,
): Promise<void> {
  const headers = { authorization: `Bearer ${token}` };
  const peer = await openSocket({ url: `${url}/ws`, headers, offer: [], ...(localAddress === undefined ? {} : { localAddress }) });
  if (!(peer instanceof SocketPeer)) throw new Error(`Cannot add a member: the server rejected the connection with status ${peer.status}.`);
  try {
    peer.send(JSON.stringify({ type: "manage_members", action: "add", ...member, ref: ADD_MEMBER_REF }));
    for (;;) {
      const incoming = await peer.next(FRAME_TIMEOUT_MS);
      if (incoming?.kind !== "frame") throw new Error("Cannot add a member: the server did not answer.");
      const { frame } = incoming;
      if (!isObject(frame) || frame["ref"] !== ADD_MEMBER_REF) continue;
      if (frame["type"] === "member_list") return;
      throw new Error(`Cannot add a member: ${String(frame["code"])} ${String(frame["message"])}`);
    }
  } finally {
    peer.cut();
  }
}
