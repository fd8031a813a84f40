/*
 * Format of traces: JSON Lines with a header, then one step per line. `conformance/README.md` is the guide for authors.
 */

export type Json = null | boolean | number | string | Json[] | { [name: string]: Json };
export type JsonObject = { [name: string]: Json };

/** Header of a trace: what it covers, and what it requires. The check is skipped on a target that cannot provide that. */
export interface TraceHeader {
  /** Subject of the trace, in a sentence. */
  trace: string;
  /** Requirements that hold if the trace passes. A failing step without `rule` violates the first. */
  covers: string[];
  /** Programs whose conversation it is, with their versions. Absent if it was not recorded. */
  recordedWith?: string;
  /** Limits of the spec that the trace exercises. */
  limits?: string[];
  /** Requires its own server with this environment. */
  env?: Record<string, string>;
  /** Kills or stops the server, and therefore requires a dedicated one. */
  restarts?: boolean;
  /** Requires its own Concordance cluster with this number of nodes. By default, traces share one. */
  nodes?: number;
  /** Types of frames to ignore in addition to heartbeats. An empty list ignores nothing. */
  ignore?: string[];
  /** Spends most of its time waiting for timeouts. */
  waits?: boolean;
}

/** Servers that a profile covers. */
export type ServiceName = "gateway" | "concordance";

/** Identity that a step uses, and the server that it addresses. */
export interface Caller {
  /** Name of an identity, `owner` by default; null for no credentials. */
  as?: string | null;
  service?: ServiceName;
  /** Concordance node: a number from 1, `leader` or `follower`. */
  node?: number | "leader" | "follower";
}

export interface OpenStep extends Caller {
  /** Path of a WebSocket, or of a stream of server-sent events if `sse` is set. */
  path: string;
  sse?: boolean;
  offer?: string[];
  headers?: Record<string, string>;
  /** Pattern for the upgrade response. */
  answer?: Json;
}

export interface RequestStep extends Caller {
  method: string;
  path: string;
  headers?: Record<string, string>;
  body?: Json;
  /** Request body that is not JSON. */
  text?: string;
}

/** A size relative to a limit of the spec. */
export interface RelativeSize {
  limit: string;
  plus?: number;
}

/** Fields allowed in every step. */
interface Common {
  /** Requirement that is violated if the step fails. */
  rule?: string;
  /** Timeout in milliseconds. */
  within?: number;
}

export type Step = Common &
  (
    | { on: string; open: OpenStep; refused?: Json }
    | { on: string; send: Json; size?: RelativeSize; times?: number }
    | { on: string; sendText: string }
    | { on: string; sendBinary: string }
    | { on: string; receive: Json; from?: Json }
    | { on: string; unordered: Json[] }
    | { on: string; repeat: Json; joined?: Record<string, Json>; from?: Json }
    | { on: string; until: Json }
    | { on: string; silent: true }
    | { on: string; close: number }
    | { on: string; closed: Json }
    | { request: RequestStep; answer: Json; eventually?: true }
    | { server: "kill" | "stop" | "start"; service?: ServiceName; node?: number | "leader" | "follower" }
    | { set: Record<string, Json> }
  );

/** A parsed trace. */
export interface Trace {
  /** Path below the folder of traces, without the extension. */
  id: string;
  /** Name of the profile, which is the folder of the trace. */
  profile: string;
  header: TraceHeader;
  /** Steps with their line number in the file, starting at 1. */
  steps: { line: number; step: Step }[];
}
