import { readFileSync } from "node:fs";
import { matchesGlob } from "node:path";

/** Behaviour of a proxy that does not pass a request on. */
export interface Fault {
  /** Number of requests that it concerns. All by default. */
  readonly times?: number;
  /** `drop` destroys the connection, `stall` never responds, `mute` sends only the headers, and `drip` sends an endless JSON body. */
  readonly does?: "drop" | "stall" | "mute" | "drip";
  readonly status?: number;
  /** In their values, `{host}` and `{path}` stand for those of the request, and `{soon}` for the date in two to three seconds. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

/** The outcome that the user of an SDK must see. */
export interface Expectation {
  readonly actions: readonly string[];
  /** Classes of which the error must have one. Without it, the actions must succeed. */
  readonly fails?: readonly string[];
  readonly code?: string;
  /** A regular expression that the error's message matches; after a success, that of a reported attempt. */
  readonly says?: string;
  /** Exact number of requests that reach the proxy. */
  readonly requests?: number;
  readonly atLeastMs?: number;
  /** `requestTimeoutMs` of the clients, within which the actions must end. The clock of the driver is stopped for them. */
  readonly timeLimitMs?: number;
}

/** A row of the table. */
export interface TransportFailure {
  readonly name: string;
  readonly title: string;
  readonly proxy?: Fault;
  /** Appended to the URL of the gateway. */
  readonly path?: string;
  readonly tokenHangs?: number;
  readonly buffers?: boolean;
  readonly text?: string;
  readonly streams?: number;
  readonly abortAfterMs?: number;
  readonly handshakeTimeoutMs?: number;
  readonly expect: readonly Expectation[];
}

/** Reads the rows whose name matches one of the patterns; all of them if there are no patterns. */
export function readFailures(patterns: readonly string[]): TransportFailure[] {
  const table = JSON.parse(readFileSync(new URL("./failures.json", import.meta.url), "utf8")) as Record<string, TransportFailure>;
  return Object.entries(table)
    .map(([name, row]) => ({ ...row, name: `transport-${name}` }))
    .filter(({ name }) => patterns.length === 0 || patterns.some((pattern) => matchesGlob(name, pattern)));
}
