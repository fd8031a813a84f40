import type { Check, Outcome } from "../runner/check.ts";
import { runChecks } from "../runner/run-checks.ts";
import type { Spec } from "../spec/spec.ts";
import type { NodeChoice, ServerProcess, ServerRequirements, Target, TargetServers } from "../target/target.ts";
import type { ServiceName } from "../trace/format.ts";
import type { Mutant, MutantRun } from "./mutant.ts";
import { MutantProxy } from "./proxy.ts";

/** Result of the suite for a mutant. */
export interface MutantResult {
  mutant: Mutant;
  /** True if a check reports the violated requirement, and passes behind the same proxy without the mutant. */
  isCaught: boolean;
  /** Outcomes of the checks that cover the requirement. */
  outcomes: Outcome[];
}

/** Number of parallel mutants. Their checks spend most of the time waiting. */
const PARALLEL = 3;

/** Runs the checks that cover the requirements of the mutants. Returns the results in the order of the mutants. */
export async function runMutants(
  spec: Spec,
  target: Target,
  checks: readonly Check[],
  mutants: readonly Mutant[],
  onResult: (verdict: MutantResult) => void = () => undefined,
): Promise<MutantResult[]> {
  const verdicts: MutantResult[] = [];
  const unchanged = new UnchangedServer(spec, target);
  const queue = [...mutants.entries()];
  const work = async () => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      const [index, mutant] = next;
      const verdict = await runMutant(spec, target, checks, mutant, unchanged);
      verdicts[index] = verdict;
      onResult(verdict);
    }
  };
  await Promise.all(Array.from({ length: PARALLEL }, work));
  return verdicts;
}

/** Runs the checks that cover the requirement of a mutant until one detects it, quick ones first. */
async function runMutant(
  spec: Spec,
  target: Target,
  checks: readonly Check[],
  mutant: Mutant,
  unchanged: UnchangedServer,
): Promise<MutantResult> {
  const covering = checks.filter(({ covers }) => covers.includes(mutant.rule));
  const quick = covering.filter(({ isTrace, waits }) => isTrace && !waits);
  const outcomes: Outcome[] = [];
  for (const some of [quick, ...covering.filter((check) => !quick.includes(check)).map((check) => [check])]) {
    const latest = await runChecks(spec, new MutantTarget(target, mutant), some);
    outcomes.push(...latest);
    for (const { check } of latest.filter((outcome) => catches(outcome, mutant))) {
      if (mutant.isProxyAlone || (await unchanged.holds(check, mutant.service))) return { mutant, outcomes, isCaught: true };
    }
  }
  return { mutant, outcomes, isCaught: false };
}

/** The server behind a proxy that changes nothing. A check that also fails there does not detect a mutant. */
class UnchangedServer {
  readonly #spec: Spec;
  readonly #target: Target;
  readonly #known = new Map<string, Promise<boolean>>();

  constructor(spec: Spec, target: Target) {
    this.#spec = spec;
    this.#target = target;
  }

  /** Returns true if a check passes. Runs each check once. */
  holds(check: Check, service: Mutant["service"]): Promise<boolean> {
    const key = `${service} ${check.id}`;
    const known = this.#known.get(key) ?? this.#run(check, service);
    this.#known.set(key, known);
    return known;
  }

  async #run(check: Check, service: Mutant["service"]): Promise<boolean> {
    const nothing: Mutant = { name: "honest", rule: "", about: "Changes nothing.", service, begin: () => ({}) };
    const outcomes = await runChecks(this.#spec, new MutantTarget(this.#target, nothing), [check]);
    return outcomes.every(({ status }) => status === "passed");
  }
}

function catches({ status, rule }: Outcome, mutant: Mutant): boolean {
  return status === "failed" && rule === mutant.rule;
}

/** Formats the results as a table. */
export function mutantTable(verdicts: readonly MutantResult[]): string {
  const rows = verdicts.map(({ mutant, isCaught, outcomes }) => {
    const caught = outcomes.filter((outcome) => catches(outcome, mutant)).map(({ check }) => check.id);
    const others = [...new Set(outcomes.flatMap(({ status, rule }) => (status === "failed" && rule !== mutant.rule ? [rule ?? ""] : [])))];
    const note = isCaught
      ? caught[0]
      : outcomes.length === 0
        ? "no check covers the requirement"
        : `escaped${others.length > 0 ? `; broke ${others.join(", ")}` : ""}`;
    return `| ${mutant.name} | ${mutant.rule} | ${mutant.about} | ${isCaught ? "fails" : "**passes**"} | ${note} |`;
  });
  return ["| mutant | rule | what it does | verdict | caught by |", "| --- | --- | --- | --- | --- |", ...rows, ""].join("\n");
}

/** A target whose servers are accessed through the proxy of a mutant. */
class MutantTarget implements Target {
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
