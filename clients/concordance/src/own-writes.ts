import { METHOD_SAFETY, type StreamMethod } from "./generated/calls.ts";
import type { Consistency } from "./generated/types.ts";

/** The part of a cluster's state that a method reads or changes. */
type Subject = "entries" | "members";

/**
 * Makes a client read its own writes: once it has written, its reads are linearizable by default. Nothing is recorded about nodes or
 * revisions, so this also holds after a failover, behind a load balancer, and for a write whose outcome is unknown.
 */
export class OwnWrites {
  readonly #written = new Set<Subject>();

  /** Returns the default consistency of a read; undefined for that of the server. */
  consistencyOf(method: StreamMethod): Consistency | undefined {
    return this.#written.has(subjectOf(method)) ? "linearizable" : undefined;
  }

  /** Records a write, or gives a read its default consistency. Returns the parameters to send. */
  prepare<Params extends object>(method: StreamMethod, params: Params & { readonly consistency?: Consistency | undefined }): Params {
    if (METHOD_SAFETY[method] === "read") return { ...params, consistency: params.consistency ?? this.consistencyOf(method) };
    this.#written.add(subjectOf(method));
    return params;
  }
}

function subjectOf(method: StreamMethod): Subject {
  return method.startsWith("cluster/") ? "members" : "entries";
}
