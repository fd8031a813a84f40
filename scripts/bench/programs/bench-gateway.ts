import { setImmediate as nextTick } from "node:timers/promises";
import { AgentCatalogue } from "../../../server/agents/catalogue.ts";
import type { DrivenAgent } from "../../../server/agents/driven-agent.ts";
import type { AgentInstance, TurnInput, TurnOutput } from "../../../server/agents/runtime/agent-runtime.ts";
import type { TurnOutcome } from "../../../server/agents/runtime/turn-outcome.ts";
import { startApp } from "../../../server/app/app.ts";
import { readConfig } from "../../../server/core/config/environment.ts";
import { createLogger } from "../../../server/core/observability/logger.ts";
import { NO_TRACING } from "../../../server/core/observability/tracing.ts";
import { devVerifier } from "../../../server/identity/people/auth/authenticator.ts";
import { HttpListener } from "../../../server/transports/http/http-listener.ts";

/*
 * A gateway with an agent `fountain` that emits a given number of events. Its prompt is an `Order` as JSON. Argument: data folder. Prints
 * the port.
 */

interface Order {
  events: number;
  /** Events per event-loop tick. */
  perTick: number;
  /** Characters of text in each event. */
  size: number;
}

class StreamingAgent implements AgentInstance {
  readonly exited = new Promise<null>(() => undefined);

  async prompt({ text }: TurnInput, output: TurnOutput): Promise<TurnOutcome> {
    const { events, perTick, size } = JSON.parse(text) as Order;
    const delta = "x".repeat(size);
    output.emit({ type: "tool_call_start", toolCallId: "fountain", toolName: "write" });
    for (let sent = 0; sent < events;) {
      for (let count = 0; count < perTick && sent < events; count++, sent++) {
        // Unlike text and terminal output, the gateway does not merge these events.
        output.emit({ type: "tool_call_delta", toolCallId: "fountain", delta });
      }
      await output.ready();
      await nextTick();
    }
    return { kind: "complete", stopReason: "end_turn" };
  }

  cancel(): void {}
  steer(): boolean {
    return true;
  }
  async close(): Promise<void> {}
  async kill(): Promise<void> {}
}

class BenchCatalogue extends AgentCatalogue {
  constructor() {
    super({ fountain: { runtime: "demo", script: "echo" } });
  }

  override driven(agentType: string): DrivenAgent {
    const driven = super.driven(agentType);
    return agentType === "fountain" ? { ...driven, runtime: { start: async () => new StreamingAgent() } } : driven;
  }
}

const config = readConfig({ PORT: "0", DATA_DIR: process.argv[2] ?? "", LOG_LEVEL: "error" });
const app = await startApp({
  config,
  listener: await HttpListener.open(config),
  version: "bench",
  catalogue: new BenchCatalogue(),
  verifier: devVerifier,
  tracing: NO_TRACING,
  logger: createLogger("error"),
});
process.stdout.write(`${JSON.stringify({ port: app.address.port })}\n`);
