import type { DrivenAgent } from "../../agents/driven-agent.ts";
import type { ConfigResponse, McpToken, McpTokenRequest } from "../../agents/runtime/agent-runtime.ts";
import { uncoveredAgents } from "../../billing/budget.ts";
import type { TurnCharges, TurnCredits } from "../../billing/turn-charges.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { AgentDriver } from "../agent/agent-driver.ts";
import type { SessionDriver } from "../agent/session-driver.ts";
import type { TurnHosts } from "../agent/turn-hosts.ts";
import type { SessionLog } from "../log/session-log.ts";
import type { SessionRecord } from "../session-record.ts";
import type { SessionServices } from "../session-services.ts";
import { RemoteDriver, type RemoteDriverOptions } from "./remote-driver.ts";
import type { SessionLoop } from "./session-loop.ts";

/** The `SessionHooks` that answer the requests of an agent. */
export interface DriverHooks {
  /** See `ReadConfig`. */
  readonly readConfig: (tenantId: string, sessionId: string, key: string | null) => Promise<ConfigResponse>;
  /** See `AgentContext.mcpToken`. */
  readonly mcpToken: (tenantId: string, session: SessionRecord, request: McpTokenRequest) => Promise<McpToken>;
}

interface SessionDriversOptions extends Pick<RemoteDriverOptions, "workspace" | "turn" | "mcpServers" | "startInBackground"> {
  readonly services: SessionServices & { readonly hooks: DriverHooks };
  readonly record: SessionRecord;
  readonly log: SessionLog;
  readonly loop: SessionLoop;
  readonly charges: TurnCharges;
  readonly hosts: TurnHosts;
  readonly logger: Logger;
}

/** Creates the driver of the agent that a session's record names: in the gateway, or for an agent host. */
export class SessionDrivers {
  /** The agent if it runs in the gateway; null if it runs in an agent host. */
  localAgent: DrivenAgent | null = null;
  current: SessionDriver;
  readonly #options: SessionDriversOptions;

  constructor(options: SessionDriversOptions) {
    this.#options = options;
    this.current = this.#create();
  }

  /** Replaces the driver of an agent that was shut down. */
  replace(): void {
    this.current.detach?.();
    this.current = this.#create();
  }

  /** Returns the credits of the session with the current price of its agent. */
  async credits(): Promise<TurnCredits> {
    const { services, record, log } = this.#options;
    const { id, agentType } = record;
    const agents = await services.catalogues.of(log.tenantId, agentType);
    // The key proxy reserves credits by the price in this entry. An agent host receives it when the agent starts.
    if (this.localAgent !== null) this.localAgent.entry = agents.entries.get(agentType);
    const uncovered = uncoveredAgents(agents.entries).find((one) => one === agentType);
    return services.credits.forSession(log.tenantId, id, agents.pricing(agentType), uncovered);
  }

  #create(): SessionDriver {
    const { services, record, loop, log, charges, hosts, workspace, mcpServers, logger } = this.#options;
    const [{ hooks, catalogues, storage }, { id, agentType }] = [services, record];
    const requests = {
      mcpToken: (request: McpTokenRequest) => hooks.mcpToken(log.tenantId, record, request),
      readConfig: (key: string | null) => hooks.readConfig(log.tenantId, id, key),
    };
    // The agents of a tenant can change while a session is loaded. All of them outlive the gateway.
    const { operator } = catalogues;
    this.localAgent = operator.entries.has(agentType) && operator.outliving(agentType) === null ? operator.driven(agentType) : null;
    if (this.localAgent === null) return new RemoteDriver({ ...this.#options, ...requests, agentType, turnHosts: hosts });
    // It takes functions, because it also runs in agent hosts, which have no services.
    return new AgentDriver({
      agent: this.localAgent,
      log,
      files: workspace,
      prepareWorkspace: async (signal) => ({ ...(await workspace.prepare(signal)), ...requests }),
      pathOf: (hash) => storage.layout.blob(id, hash),
      report: (input) => loop.dispatch(input),
      state: () => loop.state,
      mcpServers,
      hostOf: (turnId) => hosts.of(turnId),
      whenFunded: (turnId, next) => charges.whenFunded(turnId, next),
      cover: (turnId, need) => charges.cover(turnId, need),
      warn: (message, error) => logger.warn({ error }, message),
    });
  }
}
