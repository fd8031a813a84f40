import { readFile } from "node:fs/promises";
import type { Agent } from "node:http";
import type { LogRecordExporter } from "@opentelemetry/sdk-logs";
import type { PushMetricExporter } from "@opentelemetry/sdk-metrics";
import type { SpanExporter } from "@opentelemetry/sdk-trace";
import { outgoingAgent } from "../../../packages/network/agents.ts";
import { hasProxy } from "../../../packages/network/variables.ts";
import type { OtlpProtocol } from "../config/otlp.ts";

/*
 * OTLP exporters. Their libraries are loaded only if the signal is enabled. They read addresses, headers, timeouts, compression and
 * certificates from the environment.
 */

export async function spanExporter(protocol: OtlpProtocol): Promise<SpanExporter> {
  const { OTLPTraceExporter } = await (protocol === "http/json"
    ? import("@opentelemetry/exporter-trace-otlp-http")
    : import("@opentelemetry/exporter-trace-otlp-proto"));
  return new OTLPTraceExporter(proxyOptions("TRACES"));
}

export async function metricExporter(protocol: OtlpProtocol): Promise<PushMetricExporter> {
  const { OTLPMetricExporter } = await (protocol === "http/json"
    ? import("@opentelemetry/exporter-metrics-otlp-http")
    : import("@opentelemetry/exporter-metrics-otlp-proto"));
  return new OTLPMetricExporter(proxyOptions("METRICS"));
}

export async function logExporter(protocol: OtlpProtocol): Promise<LogRecordExporter> {
  const { OTLPLogExporter } = await (protocol === "http/json"
    ? import("@opentelemetry/exporter-logs-otlp-http")
    : import("@opentelemetry/exporter-logs-otlp-proto"));
  return new OTLPLogExporter(proxyOptions("LOGS"));
}

/** Returns the options for the operator's proxy. An exporter that is given an agent no longer reads the certificates. */
function proxyOptions(signal: "TRACES" | "METRICS" | "LOGS"): { httpAgentOptions?: (protocol: string) => Promise<Agent> } {
  if (!hasProxy(process.env)) return {};
  const read = async (name: string) => {
    const path = process.env[`OTEL_EXPORTER_OTLP_${signal}_${name}`] || process.env[`OTEL_EXPORTER_OTLP_${name}`];
    // Like the exporters, it continues without a file that cannot be read.
    return path ? readFile(path).catch(() => undefined) : undefined;
  };
  return {
    async httpAgentOptions(protocol) {
      if (protocol === "http:") return outgoingAgent("http", { keepAlive: true });
      const [ca, cert, key] = await Promise.all(["CERTIFICATE", "CLIENT_CERTIFICATE", "CLIENT_KEY"].map(read));
      return outgoingAgent("https", { keepAlive: true, ca, cert, key });
    },
  };
}
