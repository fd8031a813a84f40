import { randomBytes } from "node:crypto";
import type { ServiceName } from "../trace/format.ts";
import { isObject } from "../trace/match.ts";
import { call } from "../wire/http.ts";
import {
  MissingPrerequisite,
  type NodeChoice,
  type ServerProcess,
  type ServerRequirements,
  type Target,
  type TargetServers,
} from "./target.ts";

/** Addresses and credentials of a running target. */
export interface RemoteOptions {
  gateway: string | null;
  /** Addresses of the Concordance nodes. */
  concordance: readonly string[];
  /** Tokens of the gateway and keys of Concordance, by identity. */
  tokens: ReadonlyMap<string, string>;
  /** Tenant of the tokens; null if not given. */
  tenant: string | null;
}

/** A target that is already running. It cannot be restarted, and has only the identities whose tokens are given. */
export class RemoteTarget implements Target {
  /** One at a time, because all checks share one tenant. */
  readonly parallel = 1;
  readonly #options: RemoteOptions;

  constructor(options: RemoteOptions) {
    this.#options = options;
  }

  async servers({ env, restarts, nodes }: ServerRequirements): Promise<TargetServers> {
    if (env !== undefined) throw new MissingPrerequisite(`Requires a gateway started with ${Object.keys(env).join(", ")}: use --start.`);
    if (restarts) throw new MissingPrerequisite("Requires restarting the server: use --start.");
    if (nodes !== undefined && this.#options.concordance.length < nodes) {
      throw new MissingPrerequisite(`Requires ${nodes} Concordance nodes: give --concordance ${nodes} times, or use --start-concordance.`);
    }
    return new RemoteServers(this.#options);
  }

  async end(): Promise<void> {}
}

class RemoteServers implements TargetServers {
  readonly localAddress = undefined;
  readonly names: Readonly<Record<string, string>>;
  readonly #options: RemoteOptions;

  constructor(options: RemoteOptions) {
    this.#options = options;
    const { gateway, tenant } = options;
    // For Concordance alone, the tenant is an arbitrary name.
    this.names = tenant !== null ? { tenant } : gateway === null ? { tenant: `conformance-${randomBytes(4).toString("hex")}` } : {};
  }

  async url(service: ServiceName, node: NodeChoice = 1): Promise<string> {
    const { gateway, concordance } = this.#options;
    const url = service === "gateway" ? gateway : typeof node === "number" ? concordance[node - 1] : await this.#byRole(node);
    if (url === undefined || url === null) {
      throw new MissingPrerequisite(`No address given: use ${service === "gateway" ? "--url" : "--concordance"}.`);
    }
    return url.replace(/\/$/, "");
  }

  async token(identity: string): Promise<string> {
    const token = this.#options.tokens.get(identity);
    if (token === undefined) throw new MissingPrerequisite(`No token given for "${identity}": use --token ${identity}=…`);
    return token;
  }

  async control(): Promise<void> {
    throw new MissingPrerequisite("Requires restarting the server: use --start.");
  }

  async process(): Promise<ServerProcess> {
    throw new MissingPrerequisite("Requires access to the server process: use --start.");
  }

  async end(): Promise<void> {}

  async #byRole(role: "leader" | "follower"): Promise<string> {
    const headers = { authorization: `Bearer ${await this.token("full")}` };
    for (const url of this.#options.concordance) {
      const { body } = await call({ url: `${url}/api/v1/cluster/status`, method: "GET", headers });
      if (isObject(body) && body["role"] === role) return url;
    }
    throw new MissingPrerequisite(`None of the given nodes is a ${role}: give --concordance for each node.`);
  }
}
