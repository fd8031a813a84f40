import { lookup } from "node:dns/promises";
import { isIP } from "node:net";
import { networkInterfaces } from "node:os";
import { isDeepStrictEqual } from "node:util";
import type { McpServer } from "@agentclientprotocol/sdk";
import { waitAtMost } from "../../../../packages/async/timeout.ts";
import { AddressRanges, canonicalAddress } from "../../../../packages/network/address-ranges.ts";
import { type Endpoint, endpointOf, formatEndpoint, parseEndpoint } from "../../../../packages/network/endpoint.ts";
import { operatorProxyFor } from "../../../../packages/network/operator-proxy.ts";
import { isLoopbackHost, isPublicAddress } from "../../../../packages/network/public-address.ts";
import type { Route } from "../../../../packages/network/route.ts";
import type { Variables } from "../../../../packages/network/variables.ts";
import { HostRules } from "../../../core/security/host-rules.ts";
import { PROXIED_LOOKUP_MS, type Resolve } from "../../../core/security/proxied-lookup.ts";
import { SerialQueue } from "../../../core/util/queues.ts";
import type { GrantFiles } from "../../process/isolation.ts";
import { type GrantedHosts, isWithinBound, readGrantedHosts } from "./granted-hosts.ts";
import { HostRejectedError, type HostsSetting } from "./rejected-host.ts";

/** Maximum number of names that wait for their look-up. */
const MAX_WAITING_LOOKUPS = 64;
/** Time in ms after which callers no longer wait for a name, so that its look-up does not begin. */
export const LOOKUP_MS = 30_000;
/** Time in ms for which open connections share a reading of the grants. */
const SHARED_READING_MS = 500;

export interface NetworkPolicyOptions extends HostsSetting {
  /** Destinations that the agent's entry names. They are permitted unless they are on the internet, for which only `hosts` count. */
  readonly named?: readonly Endpoint[];
  /** MCP servers, which members can name. Those with a URL are also permitted in `networks`. */
  readonly servers: readonly McpServer[];
  readonly networks?: readonly string[] | undefined;
  /** Only `hosts` can permit this port of the machine. */
  readonly gatewayPort?: number | undefined;
  readonly grants?: GrantFiles | undefined;
  /** See `proxyVariable`. */
  readonly proxySources: readonly Variables[];
  readonly resolve?: Resolve | undefined;
}

/** Decides which destinations a session reaches, and by which way. */
export class NetworkPolicy {
  readonly #options: NetworkPolicyOptions;
  /** The lists of the operator and of the session. Each has to permit a destination. */
  readonly #rules: readonly HostRules[];
  readonly #networks: AddressRanges;
  readonly #servers: readonly Endpoint[];
  readonly #lookup: HostLookup;
  /** The latest reading of the grants. */
  #recent: { readonly at: number; readonly granted: Promise<GrantedHosts> } | undefined;

  constructor(options: NetworkPolicyOptions) {
    const { hosts, sessionHosts, servers, networks = [], resolve } = options;
    this.#options = options;
    this.#rules = [hosts, ...(sessionHosts === undefined ? [] : [sessionHosts])].map((entries) => new HostRules(entries));
    this.#networks = new AddressRanges(networks);
    const urls = networks.length === 0 ? [] : servers.flatMap((server) => ("url" in server && URL.parse(server.url)) || []);
    this.#servers = urls.flatMap((url) => endpointOf(url) ?? []);
    this.#lookup = new HostLookup(resolve);
  }

  /** Returns a route to each permitted port of the machine's loopback that something names. */
  loopbackRoutes(): Route[] {
    const { hosts, sessionHosts = [], named = [] } = this.#options;
    const endpoints = [...[...hosts, ...sessionHosts].flatMap((entry) => parseEndpoint(entry) ?? []), ...named, ...this.#servers];
    const routes = endpoints
      .filter(({ host }) => isLoopbackHost(host))
      .map((endpoint) => ({ endpoint, proxy: null, addresses: this.#permitted(endpoint, fixedAddresses(endpoint.host) ?? []) }))
      .filter(({ addresses }) => addresses.length > 0);
    return routes.filter((route) => route === routes.find(({ endpoint }) => endpoint.port === route.endpoint.port));
  }

  /** Returns the addresses of a name; undefined if it may not be looked up, or if the operator's proxy may know it. */
  async addressesOf(host: string): Promise<string[] | undefined> {
    if (!this.#rules.every((rules) => rules.permitsName({ host }))) {
      const { endpoints, bound } = await this.#readGrants();
      if (!endpoints.some((endpoint) => endpoint.host === host && bound.permitsName(endpoint))) return undefined;
    }
    const hasProxy = this.hasOperatorProxy({ host });
    const found = await waitAtMost(this.#lookup.addressesOf(host), hasProxy ? PROXIED_LOOKUP_MS : LOOKUP_MS);
    return hasProxy && found?.length === 0 ? undefined : found;
  }

  /** Whether the operator has a proxy for a destination, with either scheme. Without a port, the usual one of each counts. */
  hasOperatorProxy(destination: { readonly host: string; readonly port?: number }): boolean {
    const proxyFor = (scheme: "http" | "https", port: number) =>
      operatorProxyFor(this.#options.proxySources, scheme, { port, ...destination });
    return (proxyFor("https", 443) ?? proxyFor("http", 80)) !== null;
  }

  /**
   * Looks a host up once, and returns the way to its permitted addresses.
   *
   * @throws HostRejectedError, OperatorProxyError, NodeJS.ErrnoException
   */
  async route(endpoint: Endpoint, scheme: "http" | "https"): Promise<Route> {
    const { named = [], proxySources } = this.#options;
    const fixed = fixedAddresses(endpoint.host);
    const isListed = this.#rules.every((rules) => rules.permitsName(endpoint));
    const isService = includes(named, endpoint) || includes(this.#servers, endpoint);
    if (fixed === null && !isListed && !isService) {
      const { endpoints, bound } = await this.#readGrants();
      const isGrantable = bound.permitsName(endpoint);
      if (!isGrantable || !includes(endpoints, endpoint)) throw new HostRejectedError(this.#options, endpoint, undefined, isGrantable);
    }
    const proxy = operatorProxyFor(proxySources, scheme, endpoint);
    const limitMs = proxy === null ? LOOKUP_MS : PROXIED_LOOKUP_MS;
    const found = fixed ?? (await waitAtMost(this.#lookup.addressesOf(endpoint.host), limitMs)) ?? [];
    if (found.length === 0 && proxy === null) throw Object.assign(new Error(`${endpoint.host} is unknown.`), { code: "ENOTFOUND" });
    // Services in the operator's own network are reached directly.
    const isDirect = proxy === null || found.every(isLoopbackHost) || (isService && !found.some(isPublicAddress));
    const routeTo = (addresses: readonly string[], isNamePermitted: boolean): Route | null => {
      if (found.length === 0) return isNamePermitted ? { endpoint, proxy } : null;
      // The operator's proxy chooses an address by itself.
      return addresses.length >= (isDirect ? 1 : found.length) ? { endpoint, proxy: isDirect ? null : proxy, addresses } : null;
    };
    const permitted = this.#permitted(endpoint, found, fixed !== null || isListed);
    const route = routeTo(permitted, isListed);
    if (route !== null) return route;

    const routeWithin = (bound: HostRules) =>
      routeTo([...new Set([...permitted, ...this.#grantable(endpoint, found, bound)])], bound.permitsName(endpoint));
    const { endpoints, bound } = await this.#readGrants();
    const [byGrant, isGranted] = [routeWithin(bound), includes(endpoints, endpoint)];
    if (byGrant === null || !isGranted) {
      const rejected = fixed !== null || isListed || isGranted ? found.find((address) => !permitted.includes(address)) : undefined;
      throw new HostRejectedError(this.#options, endpoint, rejected, byGrant !== null);
    }
    const isStillPermitted = async () => {
      const current = await this.#readGrants(SHARED_READING_MS);
      return includes(current.endpoints, endpoint) && isDeepStrictEqual(routeWithin(current.bound), byGrant);
    };
    return { ...byGrant, isStillPermitted };
  }

  #readGrants(maxAgeMs = 0): Promise<GrantedHosts> {
    const at = performance.now();
    if (this.#recent === undefined || at - this.#recent.at >= maxAgeMs)
      this.#recent = { at, granted: readGrantedHosts(this.#options.grants) };
    return this.#recent.granted;
  }

  /** Returns the addresses that a grant can permit. Those of this machine are never among them. */
  #grantable(endpoint: Endpoint, addresses: readonly string[], bound: HostRules): string[] {
    if (!this.#rules.every((rules) => isWithinBound(endpoint, bound, rules))) return [];
    const own = ownAddresses();
    return addresses.filter((address) => !isLoopbackHost(address) && !own.includes(address) && bound.permitsAddress(endpoint, address));
  }

  /** @param isListed false for a name that `hosts` do not permit, so that their ranges do not apply to it */
  #permitted(endpoint: Endpoint, addresses: readonly string[], isListed = true): string[] {
    const { named = [], gatewayPort } = this.#options;
    const own = ownAddresses();
    return addresses.filter((address) => {
      const isOwn = isLoopbackHost(address) || own.includes(address);
      if (isListed && this.#rules.every((rules) => rules.permitsAddress(endpoint, address, isOwn))) return true;
      if (isOwn && endpoint.port === gatewayPort) return false;
      if (includes(this.#servers, endpoint) && this.#networks.includes(address)) return true;
      return includes(named, endpoint) && (isOwn || !isPublicAddress(address));
    });
  }
}

/** Returns the addresses of a host that needs no look-up; null for other names. */
function fixedAddresses(host: string): string[] | null {
  if (isIP(host) !== 0) return [host];
  return isLoopbackHost(host) ? ["127.0.0.1", "::1"] : null;
}

function includes(endpoints: readonly Endpoint[], endpoint: Endpoint): boolean {
  return endpoints.map(formatEndpoint).includes(formatEndpoint(endpoint));
}

function ownAddresses(): string[] {
  return Object.values(networkInterfaces()).flatMap((all = []) => all.flatMap(({ address }) => canonicalAddress(address) ?? []));
}

/** Looks names up for one session, one at a time, because look-ups occupy threads that all sessions of the process share. */
export class HostLookup {
  readonly #resolve: Resolve;
  readonly #queue = new SerialQueue();
  readonly #waiting = new Map<string, Promise<string[]>>();

  constructor(resolve: Resolve = lookup) {
    this.#resolve = resolve;
  }

  /** Returns canonical addresses; none if the name is unknown. @throws Error if too many names are waiting */
  async addressesOf(name: string): Promise<string[]> {
    const known = this.#waiting.get(name);
    if (known !== undefined) return known;
    if (this.#waiting.size >= MAX_WAITING_LOOKUPS) throw Object.assign(new Error("Too many look-ups are waiting."), { code: "EAI_AGAIN" });
    const deadline = performance.now() + LOOKUP_MS;
    const found = this.#queue
      .run("", async () => (performance.now() < deadline ? this.#resolve(name, { all: true }) : []))
      .then(
        (all) => all.flatMap(({ address }) => canonicalAddress(address) ?? []),
        () => [],
      )
      .finally(() => this.#waiting.delete(name));
    this.#waiting.set(name, found);
    return found;
  }
}
