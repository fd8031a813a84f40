import { defaultTextMapGetter, ROOT_CONTEXT, SpanKind, SpanStatusCode, type TextMapPropagator } from "@opentelemetry/api";
import { CompositePropagator, W3CTraceContextPropagator } from "@opentelemetry/core";
import { B3Propagator } from "@opentelemetry/propagator-b3";
import type { Resource } from "@opentelemetry/resources";
import {
  AlwaysOffSampler,
  AlwaysOnSampler,
  BatchSpanProcessor,
  ParentBasedSampler,
  type Sampler,
  type SpanExporter,
  TraceIdRatioBasedSampler,
  TracerProvider,
} from "@opentelemetry/sdk-trace";
import type { OtlpConfig } from "../config/otlp.ts";
import type { Tracing } from "./tracing.ts";

export interface OtlpTracingOptions {
  exporter: SpanExporter;
  config: Pick<OtlpConfig, "sampler" | "spanLimits" | "spanBatches" | "propagators">;
  resource: Resource;
  version: string;
}

/** Sends spans to an OpenTelemetry collector. */
export function createOtlpTracing({ exporter, config, resource, version }: OtlpTracingOptions): Tracing {
  const provider = new TracerProvider({
    resource,
    sampler: createSampler(config.sampler),
    spanLimits: config.spanLimits,
    spanProcessors: [new BatchSpanProcessor({ exporter, ...config.spanBatches })],
  });
  const tracer = provider.getTracer("diminuendo", version);
  const propagator = createPropagator(config.propagators);
  return {
    start(name, attributes, headers = {}) {
      const parent = propagator.extract(ROOT_CONTEXT, headers, defaultTextMapGetter);
      const span = tracer.startSpan(name, { kind: SpanKind.SERVER, attributes }, parent);
      return {
        end(errorCode) {
          if (errorCode !== undefined) {
            span.setAttribute("error.type", errorCode);
            span.setStatus({ code: SpanStatusCode.ERROR, message: errorCode });
          }
          span.end();
        },
      };
    },
    close: () => provider.shutdown(),
  };
}

function createSampler({ name, ratio }: OtlpConfig["sampler"]): Sampler {
  const root = name.endsWith("always_on")
    ? new AlwaysOnSampler()
    : name.endsWith("always_off")
      ? new AlwaysOffSampler()
      : new TraceIdRatioBasedSampler(ratio);
  return name.startsWith("parentbased_") ? new ParentBasedSampler({ root }) : root;
}

/** Creates the propagator that reads the caller's span. Ignores baggage, because the gateway passes no trace on to other services. */
function createPropagator(names: OtlpConfig["propagators"]): TextMapPropagator {
  const propagators: TextMapPropagator[] = [];
  if (names.includes("tracecontext")) propagators.push(new W3CTraceContextPropagator());
  if (names.includes("b3") || names.includes("b3multi")) propagators.push(new B3Propagator());
  return new CompositePropagator({ propagators });
}
