import { randomBytes } from "node:crypto";
import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { ServiceName } from "../trace/format.ts";
import { isObject } from "../trace/match.ts";
import { call } from "../wire/http.ts";
import { LACKS, type Offer } from "./running/offer.ts";
import { removeSessions } from "./running/remove-sessions.ts";
import { SharedTenant } from "./running/shared-tenant.ts";
import {
  IDENTITIES,
  MissingPrerequisite,
  type NodeChoice,
  type ServerProcess,
  type ServerRequirements,
  type Target,
  type TargetServers,
  type TrafficFilter,
} from "./target.ts";

/** Addresses and credentials of a running target. */
export interface RemoteOptions {
  /** The gateway, with what `probeGateway` has found. */
  gateway: { url: string; protocol: ProtocolModel; offer: Offer } | null;
  /** Addresses of the Concordance nodes. */
  concordance: readonly string[];
  /** Tokens of the gateway and keys of Concordance, by identity. */
  tokens: ReadonlyMap<string, string>;
  /** Tenant whose entries the checks of Concordance change; null for a new one in each check. */
  tenant: string | null;
}

/** Number of checks of a gateway that run in parallel. */
const PARALLEL = 4;
/** Failed attempts to authenticate in a run. Three runs in a row stay below the limit at which a gateway locks out the address. */
const FAILED_ATTEMPTS = 3;

/** A target that is already running. It cannot be restarted, and has only the identities whose tokens are given. */
export class RemoteTarget implements Target {
  readonly parallel: number;
  /** Sessions of the checks that could not be deleted. */
  readonly leftBehind: string[] = [];
  readonly #options: RemoteOptions;
  /** Functions that delete the sessions of the running checks. */
  readonly #running = new Map<SharedTenant, () => Promise<void>>();
  #failedAttempts = 0;
  #hasEnded = false;

  constructor(options: RemoteOptions) {
    this.#options = options;
    // Checks of Concordance share the revision of the store.
    this.parallel = options.concordance.length === 0 ? PARALLEL : 1;
  }

  async servers({ env, restarts, nodes, ownTenant, fullOwner, authentication, core = false }: ServerRequirements): Promise<TargetServers> {
    const { gateway, concordance } = this.#options;
    if (this.#hasEnded) throw new Error("The run has ended.");
    if (env !== undefined || restarts) throw new MissingPrerequisite(LACKS.ownServer);
    if (ownTenant) throw new MissingPrerequisite(LACKS.ownTenant);
    if (authentication && gateway?.offer.requiresAuth === false) throw new MissingPrerequisite(LACKS.authentication);
    if (fullOwner && gateway?.offer.identities[0].withheld.length) throw new MissingPrerequisite(LACKS.fullOwner);
    if (nodes !== undefined && concordance.length < nodes) {
      throw new MissingPrerequisite(
        `A Concordance cluster of size ${nodes}: give --concordance for each node, or use --start-concordance.`,
      );
    }
    const tenant = this.#options.tenant ?? `conformance-${randomBytes(4).toString("hex")}`;
    if (gateway === null) return new RemoteServers(this.#options, tenant, undefined, async () => undefined);
    const filter = new SharedTenant({ ...gateway, tenant, core, takeAttempt: () => ++this.#failedAttempts <= FAILED_ATTEMPTS });
    const cleanUp = async () => {
      this.leftBehind.push(...(await removeSessions(gateway.url, gateway.offer, filter.sessions)));
      this.#running.delete(filter);
    };
    this.#running.set(filter, cleanUp);
    return new RemoteServers(this.#options, tenant, filter, cleanUp);
  }

  /** Deletes the sessions of the checks that still run. Further checks do not start. */
  async end(): Promise<void> {
    this.#hasEnded = true;
    await Promise.all(this.#running.values().map((cleanUp) => cleanUp()));
  }
}

class RemoteServers implements TargetServers {
  readonly localAddress = undefined;
  readonly names: Readonly<Record<string, string>>;
  readonly filter: TrafficFilter | undefined;
  readonly end: () => Promise<void>;
  readonly #options: RemoteOptions;

  constructor(options: RemoteOptions, tenant: string, filter: TrafficFilter | undefined, end: () => Promise<void>) {
    this.#options = options;
    this.names = { tenant };
    this.filter = filter;
    this.end = end;
  }

  async url(service: ServiceName, node: NodeChoice = 1): Promise<string> {
    const { gateway, concordance } = this.#options;
    const url = service === "gateway" ? gateway?.url : typeof node === "number" ? concordance[node - 1] : await this.#byRole(node);
    if (url === undefined) {
      throw new MissingPrerequisite(`An address: use ${service === "gateway" ? "--url" : "--concordance"}.`);
    }
    return url.replace(/\/$/, "");
  }

  async token(identity: string, service: ServiceName): Promise<string> {
    const { gateway, tokens } = this.#options;
    const offer = service === "gateway" ? gateway?.offer : undefined;
    const token = offer?.identities.find(({ name }) => name === identity)?.token ?? tokens.get(identity);
    if (token !== undefined) return token;
    if (!IDENTITIES.includes(identity)) throw new MissingPrerequisite(LACKS.signedToken);
    throw new MissingPrerequisite(offer?.requiresAuth === false ? LACKS.authentication : LACKS.identity(identity));
  }

  async control(): Promise<void> {
    throw new MissingPrerequisite(LACKS.ownServer);
  }

  async process(): Promise<ServerProcess> {
    throw new MissingPrerequisite(LACKS.ownServer);
  }

  async #byRole(role: "leader" | "follower"): Promise<string> {
    const headers = { authorization: `Bearer ${await this.token("full", "concordance")}` };
    for (const url of this.#options.concordance) {
      const { body } = await call({ url: `${url}/api/v1/cluster/status`, method: "GET", headers });
      if (isObject(body) && body["role"] === role) return url;
    }
    throw new MissingPrerequisite(`A ${role} among the given nodes: give --concordance for each node.`);
  }
}
