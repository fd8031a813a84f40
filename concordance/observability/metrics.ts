import { Counter, Gauge, Histogram, Registry } from "prom-client";
import { collectProcessMetrics } from "../../packages/metrics/process-metrics.ts";
import type { Usage } from "./usage.ts";

/** State of a node's TLS files. */
interface ObservedTls {
  readonly current: { readonly expiresAt: Readonly<Record<string, number>> };
  readonly problem: string | null;
}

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

type Sample = readonly [labels: Record<string, string>, value: number];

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
    this.#gauges();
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

  /** Exports the uses of old keys, by their kind. */
  observeOldKeys(usage: Readonly<Record<string, Usage>>): void {
    const read = (field: "total" | "open") => (): Sample[] => Object.entries(usage).map(([key, uses]) => [{ key }, uses[field]]);
    this.#add("counter", "old_key_uses_total", "Requests and WebSockets that were accepted with an old key.", ["key"], read("total"));
    this.#add("gauge", "old_key_connections", "Open WebSockets that were accepted with an old key.", ["key"], read("open"));
  }

  /** Exports the state of the TLS files, and the connections without TLS. */
  observeTls(files: ObservedTls, plain: Usage): void {
    this.#add("gauge", "tls_expiry_timestamp_seconds", "Unix time at which a certificate in use expires.", ["certificate"], () =>
      Object.entries(files.current.expiresAt).map(([certificate, ms]) => [{ certificate }, ms / 1000]),
    );
    this.#add("gauge", "tls_files_rejected", "1 if the TLS files are not valid.", [], () => [[{}, Number(files.problem !== null)]]);
    this.#add("counter", "plain_accepted_total", "Connections that were accepted without TLS.", [], () => [[{}, plain.total]]);
    this.#add("gauge", "plain_connections", "Open connections that were accepted without TLS.", [], () => [[{}, plain.open]]);
  }

  /** Adds a metric whose values are read when it is collected. */
  #add(kind: "counter" | "gauge", name: string, help: string, labelNames: string[], read: () => Sample[]): void {
    const collect = (): void => {
      metric.reset();
      for (const [labels, value] of read()) metric.inc(labels, value);
    };
    const config = { name: `concordance_${name}`, help, labelNames, registers: [this.#registry], collect };
    const metric: Pick<Gauge, "reset" | "inc"> = kind === "counter" ? new Counter(config) : new Gauge(config);
  }

  text(): Promise<string> {
    return this.#registry.metrics();
  }

  #gauges(): void {
    const add = (name: string, help: string, read: (observed: Observed) => number) =>
      this.#add("gauge", name, help, [], () => [[{}, read(this.#observe())]]);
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
