import { readFile } from "node:fs/promises";
import type * as rest from "../../generated/gateway/operations.ts";
import type { DependencyCheck } from "../../generated/gateway/types.ts";
import { withTimeout } from "../../packages/async/timeout.ts";
import type { Dependency, Module, ModuleContext } from "../core/modules/module.ts";
import type { Logger } from "../core/observability/logger.ts";
import type { Call } from "../core/request/call.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import type { Settings } from "../features/settings/settings-module.ts";
import type { SessionParts } from "../sessions/session-parts.ts";
import type { Core } from "./core.ts";
import { watchFiles } from "./versions/replaced-files.ts";

interface Needs extends Pick<Core, "verifier" | "identity"> {
  readonly parts: SessionParts;
  readonly settings: Settings;
}

/** Maximum duration of a dependency check, in ms. */
const CHECK_TIMEOUT_MS = 2000;
const OPENAPI = new URL("../../generated/openapi/gateway.json", import.meta.url);
const OK = { status: 200, body: { status: "ok" } } as const;

/**
 * Serves the probes, the metrics and the OpenAPI document. Only storage and the installed files are required: authenticated clients keep
 * working without the token issuer, and sessions without the configuration store.
 */
export function healthModule({ storage, metrics, modules, logger }: ModuleContext, { parts, settings, verifier, identity }: Needs) {
  const { catalogues, podium, hosts, eventLog } = parts;
  const checkIssuer = verifier.check?.bind(verifier);
  const replacedFiles = watchFiles();
  const dependencies = (): Dependency[] => [
    { name: "storage", required: true, check: () => storage.check(eventLog.stalled) },
    { name: "configuration store", required: false, check: () => settings.configStore.check() },
    ...catalogues.operator
      .modelEndpoints()
      .map(({ agentType, url, isAvailable }) => endpoint(`model of ${agentType}`, url, () => isAvailable() && !hosts.isUnavailable(url))),
    ...(podium ? [endpoint("podium", "PODIUM_URL", () => podium.client.isAvailable && !hosts.isUnavailable(podium.client.url))] : []),
    // A gateway with built-in accounts must get no clients before it can verify their tokens.
    ...(checkIssuer ? [{ name: "token issuer", required: identity?.hasStarted === false, check: checkIssuer }] : []),
    ...replacedFiles(),
    ...modules.flatMap((module) => module.dependencies?.() ?? []),
  ];
  /** Names of the dependencies whose last check has failed. Only the first failure is logged. */
  const failing = new Set<string>();
  const operations: rest.OperationsOperations<Call> = {
    health: async () => OK,
    async ready() {
      const checks = await Promise.all(dependencies().map((dependency) => runCheck(dependency, failing, logger)));
      const failed = checks.some(({ required, status }) => required && status === "failed");
      const body = { status: failed ? "failed" : "ok", checks } as const;
      return failed ? ({ status: 503, body } as const) : ({ status: 200, body } as const);
    },
    async metrics() {
      const text = await metrics.text();
      return { status: 200, contentType: "text/plain", body: once(text) } as const;
    },
    async openapi(_input, { http }) {
      const document = JSON.parse(await readFile(OPENAPI, "utf8")) as Record<string, unknown>;
      // Relative to the address that the document was read from.
      const server = { url: http.baseUrl || "/", description: "This gateway" };
      return { status: 200, body: { ...document, servers: [server] } } as const;
    },
  };
  return { operations: { operations } } satisfies Module;
}

/** Returns the check of a service that agents use. */
function endpoint(name: string, address: string, isAvailable: () => boolean): Dependency {
  const check = async () => {
    if (!isAvailable()) throw new GatewayError("AGENT_UNAVAILABLE", `The last requests to ${address} have failed.`);
  };
  return { name, required: false, check };
}

async function runCheck({ name, required, check }: Dependency, failing: Set<string>, logger: Logger): Promise<DependencyCheck> {
  const start = performance.now();
  let status: DependencyCheck["status"] = "ok";
  let reason: string | undefined;
  try {
    await withTimeout(check(), CHECK_TIMEOUT_MS, () => new Error("The dependency did not answer in time."));
    failing.delete(name);
  } catch (error) {
    status = "failed";
    if (error instanceof GatewayError) reason = error.message;
    if (!failing.has(name))
      logger.warn({ dependency: name, ...(reason === undefined ? { error } : { reason }) }, "dependency check failed");
    failing.add(name);
  }
  return {
    name,
    status,
    latencyMs: Math.round((performance.now() - start) * 1000) / 1000,
    required,
    ...(reason === undefined ? {} : { reason }),
  };
}

async function* once(text: string): AsyncGenerator<string> {
  yield text;
}
