import { Counter, Gauge, Histogram, type MetricObjectWithValues, type MetricValue, Registry } from "prom-client";
import type { TurnUsage } from "../../../generated/gateway/types.ts";
import { collectProcessMetrics } from "../../../packages/metrics/process-metrics.ts";

/** Histogram buckets in seconds. They start at 0.1 ms, because most operations take less than 1 ms. */
const DURATION_BUCKETS = [0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5];
const JOB_BUCKETS = [...DURATION_BUCKETS, 10, 60, 600];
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

  readonly connections = this.#gauge("diminuendo_connections", "Open WebSocket connections.");

  readonly messages = this.#counter("diminuendo_messages_total", "Client messages by type and outcome: ok, or the error code.", [
    "type",
    "outcome",
  ]);

  readonly messageDuration = this.#histogram("diminuendo_message_duration_seconds", "Time from a client message to its reply.", ["type"]);

  readonly requests = this.#counter("diminuendo_http_requests_total", "HTTP requests by operation and status.", ["operation", "status"]);

  readonly requestDuration = this.#histogram(
    "diminuendo_http_request_duration_seconds",
    "Time from an HTTP request to the end of its response.",
    ["operation"],
  );

  readonly turns = this.#counter("diminuendo_turns_total", "Turns that ended, by agent type and outcome: ok, stopped, or the error code.", [
    "agent_type",
    "outcome",
  ]);

  readonly runningTurns = this.#gauge("diminuendo_running_turns", "Turns that run or wait for a person.");

  readonly exceededLimits = this.#counter(
    "diminuendo_sandbox_limits_exceeded_total",
    "Times that sessions exceeded a limit of their sandbox, by resource and by what was killed.",
    ["resource", "killed"],
  );

  readonly events = this.#counter("diminuendo_events_total", "Durable events that were committed.");

  readonly jobs = this.#counter(
    "diminuendo_job_attempts_total",
    "Attempts to run jobs, by job type and outcome: done, failed, dead, postponed, or cancelled.",
    ["type", "outcome"],
  );

  readonly jobDuration = this.#histogram("diminuendo_job_duration_seconds", "Duration of attempts to run jobs.", ["type"], JOB_BUCKETS);

  readonly jobDelay = this.#histogram(
    "diminuendo_job_delay_seconds",
    "Time from the planned start of a job to its first attempt.",
    ["type"],
    JOB_BUCKETS,
  );

  readonly runningJobs = this.#gauge("diminuendo_running_jobs", "Jobs that run.");

  readonly roomEvents = this.#counter("diminuendo_room_events_total", "Events of rooms that were committed.");

  readonly roomClients = this.#gauge("diminuendo_room_clients", "Connections and streams that use rooms.");

  readonly occupiedRooms = this.#gauge("diminuendo_occupied_rooms", "Rooms with people in them.");

  readonly roomParticipants = this.#gauge("diminuendo_room_participants", "People in rooms, counted once in each room.");

  readonly storageStalled = this.#gauge("diminuendo_storage_stalled", "1 while the disk is full.");

  readonly diskSize = this.#gauge(
    "diminuendo_disk_size_bytes",
    "Size of the file system of a folder: data for DATA_DIR, files for FILES_DIR.",
    ["folder"],
  );

  readonly diskFree = this.#gauge("diminuendo_disk_free_bytes", "Space that the gateway can still use on the file system of a folder.", [
    "folder",
  ]);

  readonly #tokens = this.#counter(
    "diminuendo_tokens_total",
    "Tokens of turns that ended, by agent type and kind: input, cached_input, or output.",
    ["agent_type", "kind"],
  );

  readonly #cost = this.#counter(
    "diminuendo_cost_total",
    "Cost that agents reported for turns that ended, by agent type and ISO 4217 currency.",
    ["agent_type", "currency"],
  );

  readonly #credits = this.#counter(
    "diminuendo_credits_total",
    "Price of turns that ended, in credits, by agent type. Includes turns that were not charged.",
    ["agent_type"],
  );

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
    const counter = this.#counter(name, help);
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

  #counter<Label extends string>(name: string, help: string, labelNames: Label[] = []): Counter<Label> {
    return new Counter({ name, help, labelNames, registers: this.#registers });
  }

  #gauge<Label extends string>(name: string, help: string, labelNames: Label[] = []): Gauge<Label> {
    return new Gauge({ name, help, labelNames, registers: this.#registers });
  }

  #histogram<Label extends string>(name: string, help: string, labelNames: Label[], buckets = DURATION_BUCKETS): Histogram<Label> {
    return new Histogram({ name, help, labelNames, buckets, registers: this.#registers });
  }

  #refresh(): void {
    for (const update of this.#updaters) update();
  }
}
