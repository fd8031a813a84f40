import { Counter, Gauge, Histogram, Registry } from "prom-client";
import { collectProcessMetrics } from "../../packages/metrics/process-metrics.ts";

/** State of a node that is exported as gauges. */
export interface Observed {
  readonly role: string;
  readonly term: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly revision: number;
  readonly waitingWrites: number;
  /** In ms. */
  readonly clockDifference: number;
  readonly connections: number;
  readonly subscriptions: number;
  readonly openPeers: number;
  readonly members: number;
  readonly isReady: boolean;
}

/** Interface through which a call arrived. */
export type Surface = "rest" | "stream";

const SECONDS = [0.0005, 0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.25, 0.5, 1, 5];
const ROLES = ["follower", "pre_candidate", "candidate", "leader"];

/** Metrics of a node in the Prometheus text format. */
export class NodeMetrics {
  readonly #registry = new Registry();
  readonly #observe: () => Observed;
  readonly #calls: Histogram<"surface" | "call">;
  readonly #series: Record<Surface, Map<string, Histogram.Internal<"surface" | "call">>> = { rest: new Map(), stream: new Map() };
  readonly #rejections: Counter<"surface" | "call" | "code">;

  constructor(observe: () => Observed) {
    this.#observe = observe;
    const registers = [this.#registry];
    collectProcessMetrics(this.#registry);
    this.#calls = new Histogram({
      name: "concordance_call_seconds",
      help: "Duration of calls in seconds.",
      labelNames: ["surface", "call"],
      buckets: SECONDS,
      registers,
    });
    this.#rejections = new Counter({
      name: "concordance_refusals_total",
      help: "Failed calls by error code or HTTP status.",
      labelNames: ["surface", "call", "code"],
      registers,
    });
    this.#gauges(registers);
  }

  /** @param rejection error code or HTTP status, or null on success */
  answered(surface: Surface, call: string, rejection: string | null, ms: number): void {
    const series = this.#seriesOf(surface, call);
    series.observe(ms / 1000);
    if (rejection !== null) this.#rejections.inc({ surface, call, code: rejection });
  }

  /** Caches histograms by call, because the lookup by labels takes longer than a call. */
  #seriesOf(surface: Surface, call: string): Histogram.Internal<"surface" | "call"> {
    const known = this.#series[surface].get(call);
    if (known !== undefined) return known;
    const series = this.#calls.labels({ surface, call });
    this.#series[surface].set(call, series);
    return series;
  }

  text(): Promise<string> {
    return this.#registry.metrics();
  }

  #gauges(registers: Registry[]): void {
    const add = (name: string, help: string, read: (observed: Observed) => number) => {
      const observe = this.#observe;
      new Gauge({
        name: `concordance_${name}`,
        help,
        registers,
        collect() {
          this.set(read(observe()));
        },
      });
    };
    for (const role of ROLES)
      add(`is_${role}`, `1 if the node is a ${role.replace("_", " ")}.`, (observed) => Number(observed.role === role));
    add("ready", "1 if the node is ready to serve.", ({ isReady }) => Number(isReady));
    add("term", "Current Raft term.", ({ term }) => term);
    add("commit_index", "Index of the last committed log entry.", ({ commitIndex }) => commitIndex);
    add("applied_index", "Index of the last applied log entry.", ({ appliedIndex }) => appliedIndex);
    add("revision", "Revision of the store.", ({ revision }) => revision);
    add("members", "Number of cluster members.", ({ members }) => members);
    add("open_peers", "Number of members that this node is connected to.", ({ openPeers }) => openPeers);
    add("waiting_writes", "Number of writes waiting to be committed.", ({ waitingWrites }) => waitingWrites);
    add(
      "clock_difference_seconds",
      "Time by which the clock of the machine is ahead of the time of the store.",
      ({ clockDifference }) => clockDifference / 1000,
    );
    add("connections", "Number of client connections on /stream.", ({ connections }) => connections);
    add("subscriptions", "Number of subscriptions of all clients.", ({ subscriptions }) => subscriptions);
  }
}
