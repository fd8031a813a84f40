import type { Agent, AgentConfig, AgentPricing, McpServerConfig, McpTransport, SettingValues } from "../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../core/request/gateway-error.ts";
import { type AgentEnvironment, agentProblem } from "./agent-problems.ts";
import { type DrivenAgent, drivenAgent } from "./driven-agent.ts";
import { personalCredentialNames, secretNames, secretVariables } from "./entry-secrets.ts";
import { entryMcpServers, mcpRejectionOf } from "./mcp/agent-servers.ts";
import { modelEndpoint, offeredModels } from "./model/providers/model-entry.ts";
import { providerAddress } from "./model/providers/providers.ts";
import { ModelClient } from "./model/requests/model-client.ts";
import type { FirstTurn, RecordTitleUsage } from "./model/session-title.ts";
import type { Podium } from "./podium/podium.ts";
import { type SkillsFolder, skillsFolderOf } from "./skills-folder.ts";
import type { TenantAgent, TenantAgentSource } from "./tenant-agent.ts";

/** Agents available without configuration. */
const BUILT_IN = {
  echo: { runtime: "demo", script: "echo", title: "Echo", description: "Repeats the prompt." },
  "coding-agent": {
    runtime: "demo",
    script: "coding-agent",
    title: "Coding agent (demo)",
    description: "Demonstrates a complete turn in the workspace: thinks, plans, asks, runs a command and edits files.",
  },
} as const satisfies Readonly<Record<string, AgentConfig>>;

const DEFAULT_TYPE: keyof typeof BUILT_IN = "coding-agent";

/** Prices that a tenant has set, by agent type. */
export type TenantPrices = Readonly<Record<string, AgentPricing>>;

/** The endpoint of a model. */
export interface ModelEndpointState {
  readonly agentType: string;
  /** Base URL. */
  readonly url: string;
  /** False if its last requests have failed. */
  readonly isAvailable: () => boolean;
}

/** Catalogue of the agent types that sessions can use. It has those of the operator; `Catalogues.of` adds those of a tenant. */
export class AgentCatalogue {
  #entries: ReadonlyMap<string, AgentConfig> = new Map();
  #tenantAgents: ReadonlyMap<string, TenantAgent> = new Map();
  #tenantPrices: TenantPrices = {};
  #models = new ModelClient();
  readonly #podium: Podium | null;
  readonly #isProduction: boolean;

  /**
   * @param configured entries of `AGENTS_FILE`; they replace built-in entries of the same name
   * @param podium required if one of the entries runs on it
   * @param isProduction true outside of dev mode; see `defaultType`
   */
  constructor(configured: Readonly<Record<string, AgentConfig>> = {}, podium: Podium | null = null, isProduction = false) {
    this.#podium = podium;
    this.#isProduction = isProduction;
    this.add({ ...BUILT_IN, ...configured });
  }

  /** Adds entries. They replace existing ones of the same name. */
  add(entries: Readonly<Record<string, AgentConfig>>): void {
    this.#entries = new Map([...this.#entries, ...Object.entries(entries)]);
  }

  /** Returns the catalogue with further agents of its tenant. Entries and prices of the operator take precedence. */
  with(agents: ReadonlyMap<string, TenantAgent>, prices = this.#tenantPrices): AgentCatalogue {
    const added = [...agents].filter(([agentType]) => !this.#entries.has(agentType) || this.#tenantAgents.has(agentType));
    if (added.length === 0 && Object.keys(prices).length === 0) return this;
    const extended = new AgentCatalogue({}, this.#podium, this.#isProduction);
    extended.#models = this.#models;
    extended.#tenantAgents = new Map([...this.#tenantAgents, ...added]);
    extended.#entries = new Map([...this.#entries, ...added.map(([agentType, { entry }]) => [agentType, entry] as const)]);
    extended.#tenantPrices = prices;
    const priced = Object.entries(prices).flatMap(([agentType, pricing]) => {
      const entry = extended.#entries.get(agentType);
      return entry === undefined ? [] : [[agentType, { pricing, ...entry }] as const];
    });
    extended.add(Object.fromEntries(priced));
    return extended;
  }

  /** Returns undefined unless the tenant has added the agent. */
  tenantAgent(agentType: string): TenantAgent | undefined {
    return this.#tenantAgents.get(agentType);
  }

  /** All entries, by agent type. */
  get entries(): ReadonlyMap<string, AgentConfig> {
    return this.#entries;
  }

  /** Returns the public description of all agents, sorted by type. */
  list(): Agent[] {
    const agents = [...this.#entries].map(([agentType, entry]) => this.describe(agentType, entry));
    return agents.sort((left, right) => (left.agentType < right.agentType ? -1 : 1));
  }

  /** Returns the public description of one of the entries. */
  describe(agentType: string, entry: AgentConfig): Agent {
    const { title = agentType, description = "", runtime, pricing, workerLabels = [] } = entry;
    const personalCredentials = this.#tenantAgents.has(agentType) ? [] : personalCredentialNames(entry);
    return {
      agentType,
      title,
      description,
      runtime: runtime === "demo" ? "demo" : "acp",
      kind: runtime,
      isDefault: agentType === this.defaultType(),
      ...(entry.settings?.modeId !== undefined && { modeId: entry.settings.modeId }),
      editable: this.#tenantAgents.has(agentType),
      ...(runtime === "ensemble" ? { model: entry.model, models: offeredModels(entry) } : {}),
      ...(pricing === undefined ? {} : { pricing }),
      ...(personalCredentials.length === 0 ? {} : { personalCredentials }),
      ...(workerLabels.length === 0 ? {} : { workerLabels }),
    };
  }

  /** Returns what an agent lacks. See `agentProblem`. */
  async problem(agentType: string, environment: AgentEnvironment): Promise<string | null> {
    const entry = this.#entries.get(agentType);
    const own = this.#tenantAgents.get(agentType);
    return entry === undefined ? null : (own?.problem ?? agentProblem(entry, environment, own !== undefined));
  }

  /** Returns the endpoints of the models that agents use, by agent type. */
  modelEndpoints(): ModelEndpointState[] {
    return [...this.#entries].flatMap(([agentType, entry]) => {
      if (entry.runtime !== "ensemble") return [];
      const { url } = providerAddress(entry);
      return [{ agentType, url, isAvailable: () => !this.#models.unavailable.has(url) }];
    });
  }

  /**
   * Asks a model to name a session after its first turn: that of its agent, else the one whose entry has `namesSessions`.
   *
   * @param keyOf returns a credential of the session's creator or tenant, or null
   * @returns null if there is no model
   * @throws ModelError if the model does not answer
   */
  async titleFor(
    agentType: string,
    turn: FirstTurn,
    keyOf: (name: string) => Promise<string | null>,
    record: RecordTitleUsage,
    signal: AbortSignal,
  ): Promise<string | null> {
    const isNaming = (candidate: AgentConfig) => candidate.runtime === "ensemble" && candidate.namesSessions === true;
    const own = this.#entries.get(agentType);
    const entry = own?.runtime === "ensemble" ? own : [...this.#entries.values()].find(isNaming);
    if (entry?.runtime !== "ensemble") return null;
    const credentials = new Map<string, string | null>();
    for (const name of secretNames(entry)) credentials.set(name, await keyOf(name));
    const limits = entry === own ? this.#tenantAgents.get(agentType)?.limits : undefined;
    const variables = limits === undefined ? process.env : {};
    if ([...credentials].some(([name, value]) => !(value ?? variables[name]))) return null;
    // Loaded on demand, because it needs the library of the Agent Client Protocol.
    const { requestTitle } = await import("./model/session-title.ts");
    const endpoint = modelEndpoint(entry, (name) => credentials.get(name), limits);
    return requestTitle(this.#models, endpoint, turn, record, signal);
  }

  /** Ends the thread that sends requests to models. */
  close(): Promise<void> {
    return this.#models.close();
  }

  /** @throws GatewayError AGENT_NOT_FOUND */
  check(agentType: string): void {
    if (!this.#entries.has(agentType)) throw new GatewayError("AGENT_NOT_FOUND", "The agent catalogue has no such agent type.");
  }

  /** Checks that a cost limit can hold for an agent. @throws GatewayError INVALID_MESSAGE for the field with the limit */
  checkPrice(agentType: string, field: string): void {
    if (this.pricing(agentType) === undefined) throw missingPrice(agentType, field);
  }

  /**
   * Returns the agent type of sessions created without one: the first entry marked as `default`, those of the tenant first, else the
   * operator's first model agent, else an agent of the tenant, else in production any agent that is not a demo, else `coding-agent`.
   */
  defaultType(): string {
    const ofTenant = [...this.#entries].filter(([agentType]) => this.#tenantAgents.has(agentType));
    const ofOperator = [...this.#entries].filter(([agentType]) => !this.#tenantAgents.has(agentType));
    const marked = [...ofTenant, ...ofOperator].find(([, entry]) => entry.default === true);
    const model = ofOperator.find(([, entry]) => entry.runtime === "ensemble");
    const real = this.#isProduction ? ofOperator.find(([, entry]) => entry.runtime !== "demo") : undefined;
    return (marked ?? model ?? ofTenant.at(-1) ?? real)?.[0] ?? DEFAULT_TYPE;
  }

  /** Returns the price of a turn, or undefined if turns are free. */
  pricing(agentType: string): AgentPricing | undefined {
    return this.#entries.get(agentType)?.pricing;
  }

  /** Returns the default settings of an agent type, or undefined if its entry has none. */
  settings(agentType: string): SettingValues | undefined {
    return this.#entries.get(agentType)?.settings;
  }

  /** Returns the names of the credentials that an agent type needs. */
  credentials(agentType: string): readonly string[] {
    return this.#entries.get(agentType)?.credentials ?? [];
  }

  /** Returns the name of the credential with the key for the model of an agent type; null if it needs none. */
  apiKey(agentType: string): string | null {
    const entry = this.#entries.get(agentType);
    return (entry?.runtime === "ensemble" && entry.apiKey) || null;
  }

  /** Returns the names of the credentials for the secret headers of an agent type's model. */
  headerCredentials(agentType: string): string[] {
    const entry = this.#entries.get(agentType);
    return entry?.runtime === "ensemble" ? Object.values(entry.secretHeaders ?? {}) : [];
  }

  /** Returns the secrets that an agent type has from its entry. */
  secrets(agentType: string): string[] {
    const entry = this.#entries.get(agentType);
    return entry === undefined || this.#tenantAgents.has(agentType) ? [] : secretVariables(entry, process.env);
  }

  /** Returns the MCP servers that an agent type has from its entry. */
  mcpServers(agentType: string): Record<string, McpServerConfig> {
    return entryMcpServers(this.#entries.get(agentType) ?? BUILT_IN.echo);
  }

  /** See `mcpRejectionOf`. @throws GatewayError AGENT_NOT_FOUND */
  mcpRejection(agentType: string, transport: McpTransport): string | null {
    this.check(agentType);
    return mcpRejectionOf(this.#entries.get(agentType) ?? BUILT_IN.echo, transport);
  }

  /** Returns the agent types that use a credential. */
  usersOf(credential: string): string[] {
    const uses = (agentType: string) =>
      [...this.credentials(agentType), this.apiKey(agentType), ...this.headerCredentials(agentType)].includes(credential);
    return [...this.#entries.keys()].filter(uses);
  }

  /** Whether agents run as processes on this machine. */
  get hasProcesses(): boolean {
    return [...this.#entries.values()].some(({ runtime }) => runtime === "acp" || runtime === "ensemble");
  }

  /** Whether an agent type can run commands of its choice on this machine. */
  runsCommands(agentType: string): boolean {
    const entry = this.#entries.get(agentType);
    if (this.#tenantAgents.get(agentType)?.problem) return false;
    return entry?.runtime === "acp" || (entry?.runtime === "ensemble" && (entry.tools?.includes("run") ?? true));
  }

  /** Returns the folder in which an agent finds skills. */
  skillsFolder(agentType: string): SkillsFolder {
    return skillsFolderOf(this.#entries.get(agentType) ?? BUILT_IN.echo);
  }

  /** Returns the entry of an agent that outlives the gateway; null for others. */
  outliving(agentType: string): AgentConfig | null {
    const entry = this.#entries.get(agentType);
    return entry === undefined || entry.runtime === "demo" || entry.outlivesGateway === false ? null : entry;
  }

  /**
   * Returns the runtime and time limits of an agent type. For a type that is no longer in the catalogue, the runtime fails
   * to start; existing sessions stay readable.
   *
   * @param entry replaces the entry of the type
   */
  driven(agentType: string, entry = this.#entries.get(agentType)): DrivenAgent {
    return drivenAgent(entry, { models: this.#models, podium: this.#podium });
  }
}

/** Returns the error for a field with a cost limit that cannot hold. */
export function missingPrice(agentType: string, field: string): GatewayError {
  const summary = `The cost limit cannot hold, because the agent "${agentType}" has no price in credits. Set its price, or remove the limit.`;
  return invalidField(field, "requires agents with a price", summary);
}

/** Calls to the modules that store the agents and prices of tenants. */
export interface CatalogueHooks {
  readonly agentsOf: TenantAgentSource;
  readonly pricesOf: (tenantId: string) => Promise<TenantPrices>;
}

/** The agent catalogues of a gateway: that of the operator, and for each tenant the same with its own agents and prices. */
export class Catalogues {
  readonly operator: AgentCatalogue;
  readonly #hooks: CatalogueHooks;

  constructor(operator: AgentCatalogue, hooks: CatalogueHooks) {
    this.operator = operator;
    this.#hooks = hooks;
  }

  /**
   * Returns the catalogue with the agents and prices that a tenant has at present.
   *
   * @param agentType the only type that the caller needs. No agents are read if it is one of the operator
   */
  async of(tenantId: string, agentType?: string): Promise<AgentCatalogue> {
    const isOfOperator = agentType !== undefined && this.operator.entries.has(agentType);
    const agents = isOfOperator ? new Map<string, TenantAgent>() : this.#hooks.agentsOf(tenantId);
    return this.operator.with(...(await Promise.all([agents, this.#hooks.pricesOf(tenantId)])));
  }
}
