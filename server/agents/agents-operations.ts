import type * as rest from "../../generated/gateway/operations.ts";
import type { Agent, AgentCheck, AgentConfig, AgentSandbox, AgentSettings, NewAgent } from "../../generated/gateway/types.ts";
import type { Call } from "../core/request/call.ts";
import { hashVersion } from "../core/request/etag.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import type { Membership } from "../core/request/membership.ts";
import { listed, pageByKey } from "../core/request/paging.ts";
import { created, type Preconditions, versioned } from "../core/request/resource.ts";
import { omitUndefined } from "../core/util/objects.ts";
import type { AgentEnvironment } from "./agent-problems.ts";
import type { AgentCatalogue, Catalogues } from "./catalogue.ts";
import { startsPrograms } from "./entry-sandbox.ts";
import { hasProxiedKey, type PersonalKeys } from "./sandbox/keys/key-plan.ts";
import type { SandboxPolicy } from "./sandbox/policy/sandbox-policy.ts";
import type { AgentTrial, TenantAgent } from "./tenant-agent.ts";

/** The caller of an operation. */
type AgentsCall = Pick<Call, "membership" | "actor">;

/** Changes the agents of a tenant. Its methods throw the errors of their endpoints. */
export interface AgentWriter {
  /** @param test called before anything is stored */
  write(
    call: AgentsCall,
    agentType: string,
    body: NewAgent,
    preconditions: Preconditions,
    test?: (trial: AgentTrial) => Promise<AgentCheck>,
  ): Promise<{ agent: TenantAgent; isNew: boolean }>;
  delete(call: AgentsCall, agentType: string, preconditions: Preconditions): Promise<void>;
}

/** Finds out what agents offer to a member, by starting them without a session. */
interface AgentOffers {
  /** Tests an agent, and whether it accepts the defaults of its entry. */
  check(agentType: string, caller: Membership): Promise<AgentCheck>;
  /** Tests whether an agent that is not stored yet starts. */
  checkStart(agentType: string, caller: Membership, trial: AgentTrial): Promise<AgentCheck>;
  /** Returns the modes and options of an agent. */
  read(agentType: string, caller: Membership): Promise<AgentSettings>;
  /** Returns what `read` has found out lately. Does not start the agent. */
  known(agentType: string, caller: Membership, catalogue: AgentCatalogue): Promise<AgentSettings | undefined>;
}

export interface AgentsOperationsOptions extends Required<Pick<AgentEnvironment, "hasProgram">> {
  readonly catalogues: Catalogues;
  readonly writer: AgentWriter;
  readonly offered: AgentOffers;
  readonly sandboxPolicy: Pick<SandboxPolicy, "stateOf">;
  /** Returns the state of the sandboxes, by agent type. */
  readonly sandboxes: () => Promise<ReadonlyMap<string, AgentSandbox>>;
  /** Returns null if the member has no key or sign-in for an agent. */
  readonly personalKeys: (caller: Membership, agentType: string) => Promise<PersonalKeys | null>;
  readonly limitFields: (caller: Membership, agentType: string) => Promise<Pick<Agent, "limits" | "limitChoice">>;
  /** Whether an agent uses a sign-in of the operator in place of its key. */
  readonly prefersSignIn: (agentType: string, entry: AgentConfig) => Promise<boolean>;
  /** Whether the tenant has stored a credential, or the member has something that replaces it for an agent, unless `isShared`. */
  readonly hasCredential: (caller: Membership, agentType: string, name: string, isShared: boolean) => Promise<boolean>;
}

/** Handlers of `/api/v1/agents`. */
export class AgentsOperations implements rest.AgentsOperations<AgentsCall> {
  readonly #options: AgentsOperationsOptions;

  constructor(options: AgentsOperationsOptions) {
    this.#options = options;
  }

  async list(request: rest.AgentsListInput, { membership }: AgentsCall) {
    const sandboxes = await this.#options.sandboxes();
    const catalogue = await this.#options.catalogues.of(membership.tenantId);
    const page = pageByKey(request, catalogue.list(), ({ agentType }) => agentType);
    return listed(page, (agent) =>
      this.#view({ ...agent, ...omitUndefined({ sandbox: sandboxes.get(agent.agentType) }) }, membership, catalogue),
    );
  }

  async read({ agentType }: rest.AgentsReadInput, { membership }: AgentsCall) {
    const catalogue = await this.#options.catalogues.of(membership.tenantId);
    const entry = catalogue.entries.get(agentType);
    if (entry === undefined) throw new GatewayError("AGENT_NOT_FOUND", "The agent catalogue has no such agent type.");
    const sandbox = (await this.#options.sandboxes()).get(agentType);
    const view = await this.#view({ ...catalogue.describe(agentType, entry), ...(sandbox && { sandbox }) }, membership, catalogue);
    return versioned(`${catalogue.tenantAgent(agentType)?.revision ?? 0}.${hashVersion(view)}`, view);
  }

  async write({ agentType, body, ...preconditions }: rest.AgentsWriteInput, call: AgentsCall) {
    const check = (trial: AgentTrial) => this.#options.offered.checkStart(agentType, call.membership, trial);
    const { agent, isNew } = await this.#options.writer.write(call, agentType, body, preconditions, body.test ? check : undefined);
    // Another request may have changed it since.
    const catalogue = (await this.#options.catalogues.of(call.membership.tenantId)).with(new Map([[agentType, agent]]));
    const entry = catalogue.entries.get(agentType) ?? agent.entry;
    const view = await this.#view(catalogue.describe(agentType, entry), call.membership, catalogue);
    const version = `${agent.revision}.${hashVersion(view)}`;
    return isNew ? created(`agents/${agentType}`, version, view) : versioned(version, view);
  }

  async delete({ agentType, ...preconditions }: rest.AgentsDeleteInput, call: AgentsCall) {
    await this.#options.writer.delete(call, agentType, preconditions);
    return { status: 204 } as const;
  }

  async settings({ agentType }: rest.AgentsSettingsInput, { membership }: AgentsCall) {
    return { status: 200, body: await this.#options.offered.read(agentType, membership) } as const;
  }

  async check({ agentType }: rest.AgentsCheckInput, { membership }: AgentsCall) {
    return { status: 200, body: await this.#options.offered.check(agentType, membership) } as const;
  }

  async #view(agent: Agent, caller: Membership, catalogue: AgentCatalogue): Promise<Agent> {
    const own = catalogue.tenantAgent(agent.agentType);
    const described = own === undefined ? await this.#withMetering(agent, caller) : this.#withDefinition(agent, own, caller);
    const settings = await this.#options.offered.known(agent.agentType, caller, catalogue);
    const limits = await this.#options.limitFields(caller, agent.agentType);
    return this.#withProblem({ ...described, ...limits, ...(settings && { settings }) }, caller, catalogue);
  }

  #withDefinition(agent: Agent, { entry, definition }: TenantAgent, caller: Membership): Agent {
    const sandbox = startsPrograms(entry) ? this.#options.sandboxPolicy.stateOf(agent.agentType) : undefined;
    return {
      ...agent,
      ...(sandbox && { sandbox }),
      ...(entry.runtime === "acp" && { meteredByProxy: sandbox?.state === "active" && hasProxiedKey(entry, {}, null) }),
      ...(caller.may("credential:manage") && { definition }),
    };
  }

  async #withMetering(agent: Agent, caller: Membership): Promise<Agent> {
    const { catalogues, personalKeys, prefersSignIn } = this.#options;
    const entry = catalogues.operator.entries.get(agent.agentType);
    if (entry?.runtime !== "acp") return agent;
    if (agent.sandbox?.state !== "active") return { ...agent, meteredByProxy: false };
    const personal = await personalKeys(caller, agent.agentType);
    const usesSignIn = personal === null && (await prefersSignIn(agent.agentType, entry));
    return { ...agent, meteredByProxy: !usesSignIn && hasProxiedKey(entry, process.env, personal) };
  }

  async #withProblem(agent: Agent, caller: Membership, catalogue: AgentCatalogue): Promise<Agent> {
    const problem = await this.problem(agent.agentType, caller, catalogue);
    return problem === null ? agent : { ...agent, problem };
  }

  /** Returns the reason why an agent cannot start; null if none is known. @param isShared whether to ignore the caller's own keys */
  problem(agentType: string, caller: Membership, catalogue: AgentCatalogue, isShared = false): ReturnType<AgentCatalogue["problem"]> {
    const { hasCredential, hasProgram } = this.#options;
    return catalogue.problem(agentType, {
      env: process.env,
      hasProgram,
      hasCredential: (name) => hasCredential(caller, agentType, name, isShared),
    });
  }
}
