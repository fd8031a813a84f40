import type { NodeChoice, ServerProcess, ServerRequirements, Target, TargetServers } from "../target/target.ts";
import type { ServiceName } from "../trace/format.ts";
import type { Mutant, MutantRun } from "./mutant.ts";
import { MutantProxy } from "./proxy.ts";

/** A target whose servers are accessed through the proxy of a mutant. */
export class MutantTarget implements Target {
  readonly parallel: number;
  readonly #target: Target;
  readonly #mutant: Mutant;

  /** @param target must be ended by the caller */
  constructor(target: Target, mutant: Mutant) {
    this.#target = target;
    this.#mutant = mutant;
    this.parallel = target.parallel;
  }

  async servers(needs: ServerRequirements): Promise<TargetServers> {
    return new MutantServers(await this.#target.servers(needs), this.#mutant.service, this.#mutant.begin());
  }

  async end(): Promise<void> {}
}

class MutantServers implements TargetServers {
  readonly #servers: TargetServers;
  readonly #service: ServiceName;
  readonly #run: MutantRun;
  readonly #proxies = new Map<string, Promise<MutantProxy>>();

  constructor(servers: TargetServers, service: ServiceName, run: MutantRun) {
    this.#servers = servers;
    this.#service = service;
    this.#run = run;
  }

  get localAddress(): string | undefined {
    return this.#servers.localAddress;
  }

  get names(): Readonly<Record<string, string>> {
    return this.#servers.names;
  }

  async url(service: ServiceName, node?: NodeChoice): Promise<string> {
    const url = await this.#servers.url(service, node);
    if (service !== this.#service) return url;
    const proxy = this.#proxies.get(url) ?? MutantProxy.start(url, this.#run);
    this.#proxies.set(url, proxy);
    return (await proxy).url;
  }

  token(identity: string, service: ServiceName): Promise<string> {
    const impersonated = service === this.#service ? this.#run.impersonate?.[identity] : undefined;
    return this.#servers.token(impersonated ?? identity, service);
  }

  async control(how: "kill" | "stop" | "start", service: ServiceName, node?: NodeChoice): Promise<void> {
    await this.#servers.control(how, service, node);
    if (service === this.#service && how !== "start") this.#run.restarted?.();
  }

  process(service: ServiceName, node?: NodeChoice): Promise<ServerProcess> {
    return this.#servers.process(service, node);
  }

  async end(): Promise<void> {
    for (const proxy of this.#proxies.values()) await proxy.then((one) => one.end());
    await this.#servers.end();
  }
}
