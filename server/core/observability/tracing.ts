import type { IncomingHttpHeaders } from "node:http";

/** An operation in a trace. */
export interface Span {
  /**
   * Ends the span.
   *
   * @param errorCode set if the operation failed
   */
  end(errorCode?: string): void;
}

export type SpanAttributes = Readonly<Record<string, string | number | boolean>>;

/** Creates spans. */
export interface Tracing {
  /**
   * Starts a span.
   *
   * @param headers headers of the request, which may identify the caller's span
   */
  start(name: string, attributes: SpanAttributes, headers?: IncomingHttpHeaders): Span;
  /** Sends buffered spans, and stops. */
  close(): Promise<void>;
}

const NO_SPAN: Span = { end: () => undefined };

/** Tracing that is disabled. */
export const NO_TRACING: Tracing = { start: () => NO_SPAN, close: async () => undefined };
