import { Counter, Gauge, Histogram, type MetricObjectWithValues, type MetricValue, Registry } from "prom-client";
import type { TurnUsage } from "../../../generated/gateway/types.ts";
import { collectProcessMetrics } from "../../../packages/metrics/process-metrics.ts";

/** Histogram buckets in seconds. They start at 0.1 ms, because most operations take less than 1 ms. */
const DURATION_BUCKETS = [0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5];
/** Read at the first cost. */
let currencies: readonly string[] | undefined;

/** Result of a client's message. */
interface MessageOutcome {
  /** `type` of the message; empty if unknown. */
  type: string;
  /** The error code, or `ok`. */
  outcome: string;
  durationMs: number;
}

/** Result of an HTTP request. */
interface RequestOutcome {
  operation: string;
  status: number;
  durationMs: number;
}

/** Prometheus metrics of the gateway. */
export class Metrics {
  readonly #registry = new Registry();
  readonly #registers = [this.#registry];

  readonly connections = new Gauge({
    name: "diminuendo_connections",
    help: "Open WebSocket connections.",
    registers: this.#registers,
  });

  readonly messages = new Counter({
    name: "diminuendo_messages_total",
    help: "Client messages by type and outcome: ok, or the error code.",
    labelNames: ["type", "outcome"],
    registers: this.#registers,
  });

  readonly messageDuration = new Histogram({
    name: "diminuendo_message_duration_seconds",
    help: "Time from a client message to its reply.",
    labelNames: ["type"],
    buckets: DURATION_BUCKETS,
    registers: this.#registers,
  });

  readonly requests = new Counter({
    name: "diminuendo_http_requests_total",
    help: "HTTP requests by operation and status.",
    labelNames: ["operation", "status"],
    registers: this.#registers,
  });

  readonly requestDuration = new Histogram({
    name: "diminuendo_http_request_duration_seconds",
    help: "Time from an HTTP request to the end of its response.",
    labelNames: ["operation"],
    buckets: DURATION_BUCKETS,
    registers: this.#registers,
  });

  readonly turns = new Counter({
    name: "diminuendo_turns_total",
    help: "Turns that ended, by agent type and outcome: ok, stopped, or the error code.",
    labelNames: ["agent_type", "outcome"],
    registers: this.#registers,
  });

  readonly runningTurns = new Gauge({
    name: "diminuendo_running_turns",
    help: "Turns that run or wait for a person.",
    registers: this.#registers,
  });

  readonly exceededLimits = new Counter({
    name: "diminuendo_sandbox_limits_exceeded_total",
    help: "Times that sessions exceeded a limit of their sandbox, by resource and by what was killed.",
    labelNames: ["resource", "killed"],
    registers: this.#registers,
  });

  readonly events = new Counter({
    name: "diminuendo_events_total",
    help: "Durable events that were committed.",
    registers: this.#registers,
  });

  readonly jobs = new Counter({
    name: "diminuendo_job_attempts_total",
    help: "Attempts to run jobs, by job type and outcome: done, failed, dead, postponed, or cancelled.",
    labelNames: ["type", "outcome"],
    registers: this.#registers,
  });

  readonly jobDuration = new Histogram({
    name: "diminuendo_job_duration_seconds",
    help: "Duration of attempts to run jobs.",
    labelNames: ["type"],
    buckets: [...DURATION_BUCKETS, 10, 60, 600],
    registers: this.#registers,
  });

  readonly jobDelay = new Histogram({
    name: "diminuendo_job_delay_seconds",
    help: "Time from the planned start of a job to its first attempt.",
    labelNames: ["type"],
    buckets: [...DURATION_BUCKETS, 10, 60, 600],
    registers: this.#registers,
  });

  readonly runningJobs = new Gauge({
    name: "diminuendo_running_jobs",
    help: "Jobs that run.",
    registers: this.#registers,
  });

  readonly roomEvents = new Counter({
    name: "diminuendo_room_events_total",
    help: "Events of rooms that were committed.",
    registers: this.#registers,
  });

  readonly roomClients = new Gauge({
    name: "diminuendo_room_clients",
    help: "Connections and streams that use rooms.",
    registers: this.#registers,
  });

  readonly occupiedRooms = new Gauge({
    name: "diminuendo_occupied_rooms",
    help: "Rooms with people in them.",
    registers: this.#registers,
  });

  readonly roomParticipants = new Gauge({
    name: "diminuendo_room_participants",
    help: "People in rooms, counted once in each room.",
    registers: this.#registers,
  });

  readonly storageStalled = new Gauge({
    name: "diminuendo_storage_stalled",
    help: "1 while the disk is full.",
    registers: this.#registers,
  });

  readonly diskSize = new Gauge({
    name: "diminuendo_disk_size_bytes",
    help: "Size of the file system of a folder: data for DATA_DIR, files for FILES_DIR.",
    labelNames: ["folder"],
    registers: this.#registers,
  });

  readonly diskFree = new Gauge({
    name: "diminuendo_disk_free_bytes",
    help: "Space that the gateway can still use on the file system of a folder.",
    labelNames: ["folder"],
    registers: this.#registers,
  });

  readonly #tokens = new Counter({
    name: "diminuendo_tokens_total",
    help: "Tokens of turns that ended, by agent type and kind: input, cached_input, or output.",
    labelNames: ["agent_type", "kind"],
    registers: this.#registers,
  });

  readonly #cost = new Counter({
    name: "diminuendo_cost_total",
    help: "Cost that agents reported for turns that ended, by agent type and ISO 4217 currency.",
    labelNames: ["agent_type", "currency"],
    registers: this.#registers,
  });

  readonly #credits = new Counter({
    name: "diminuendo_credits_total",
    help: "Price of turns that ended, in credits, by agent type. Includes turns that were not charged.",
    labelNames: ["agent_type"],
    registers: this.#registers,
  });

  readonly #updaters: (() => void)[] = [];

  constructor() {
    collectProcessMetrics(this.#registry);
  }

  /** Counts a message that has been answered, and records its duration. */
  recordMessage({ type, outcome, durationMs }: MessageOutcome): void {
    this.messages.inc({ type, outcome });
    this.messageDuration.observe({ type }, durationMs / 1000);
  }

  /** Counts a request that has been answered, and records its duration. */
  recordRequest({ operation, status, durationMs }: RequestOutcome): void {
    this.requests.inc({ operation, status });
    this.requestDuration.observe({ operation }, durationMs / 1000);
  }

  /** Counts the tokens and the cost of a turn that has ended. */
  recordUsage(agentType: string, usage: TurnUsage): void {
    const { inputTokens, cachedInputTokens = 0, outputTokens, cost, credits = usage.unchargedCredits } = usage;
    const add = (counter: Counter, labels: Record<string, string>, amount: number) => {
      // A counter throws for negative and infinite amounts.
      if (amount >= 0 && Number.isFinite(amount)) counter.inc({ agent_type: agentType, ...labels }, amount);
    };
    add(this.#tokens, { kind: "input" }, inputTokens - cachedInputTokens);
    add(this.#tokens, { kind: "cached_input" }, cachedInputTokens);
    add(this.#tokens, { kind: "output" }, outputTokens);
    if (credits !== undefined) add(this.#credits, {}, Number(credits));
    if (cost === undefined) return;
    // An agent can report any text as its currency, which would make any number of series.
    currencies ??= Intl.supportedValuesOf("currency");
    const currency = currencies.includes(cost.currency) ? cost.currency : "(other)";
    add(this.#cost, { currency }, Number(cost.amount));
  }

  /** Calls a listener before values are read, so that it can update metrics that are counted elsewhere. */
  beforeRead(update: () => void): void {
    this.#updaters.push(update);
  }

  /** Adds a gauge whose value is read when the metrics are. */
  addGauge(name: string, help: string, read: () => number): void {
    const gauge: Gauge = new Gauge({ name, help, registers: this.#registers, collect: () => gauge.set(read()) });
  }

  /** Adds a gauge with one label. @param read returns the numbers by the values of the label */
  addGauges(name: string, help: string, label: string, read: () => ReadonlyMap<string, number>): void {
    const collect = () => {
      gauge.reset();
      for (const [value, number] of read()) gauge.set({ [label]: value }, number);
    };
    const gauge: Gauge = new Gauge({ name, help, labelNames: [label], registers: this.#registers, collect });
  }

  /** Adds a counter, and returns the function that increases it. */
  addCounter(name: string, help: string): () => void {
    const counter = new Counter({ name, help, registers: this.#registers });
    return () => counter.inc();
  }

  /** Returns all metrics in the Prometheus text format. */
  text(): Promise<string> {
    this.#refresh();
    return this.#registry.metrics();
  }

  /** Returns all metrics as objects. */
  values(): Promise<MetricObjectWithValues<MetricValue<string>>[]> {
    this.#refresh();
    return this.#registry.getMetricsAsJSON();
  }

  #refresh(): void {
    for (const update of this.#updaters) update();
  }
}
