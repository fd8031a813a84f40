import type * as rest from "../../generated/gateway/operations.ts";
import type { Agent, AgentCheck, AgentConfig, AgentSandbox, AgentSettings } from "../../generated/gateway/types.ts";
import type { Membership } from "../core/request/membership.ts";
import { listed, pageByKey } from "../core/request/paging.ts";
import type { AgentCatalogue } from "./catalogue.ts";
import { hasProxiedKey, type PersonalKeys } from "./sandbox/keys/key-plan.ts";

/** The caller of an operation. */
interface AgentsCall {
  readonly membership: Membership;
}

export interface AgentsOperationsOptions {
  readonly catalogue: AgentCatalogue;
  /** Tests an agent for a member. */
  readonly check: (agentType: string, caller: Membership) => Promise<AgentCheck>;
  /** Returns the modes and options that an agent offers to a member. */
  readonly settings: (agentType: string, caller: Membership) => Promise<AgentSettings>;
  /** Returns the state of the sandboxes, by agent type. */
  readonly sandboxes: () => Promise<ReadonlyMap<string, AgentSandbox>>;
  /** Returns null if the member has no key or sign-in for an agent. */
  readonly personalKeys: (caller: Membership, agentType: string) => Promise<PersonalKeys | null>;
  /** Whether an agent uses a sign-in of the operator in place of its key. */
  readonly prefersSignIn: (agentType: string, entry: AgentConfig) => Promise<boolean>;
  /** Whether the tenant has stored a credential, or the member has something that replaces it for an agent. */
  readonly hasCredential: (caller: Membership, agentType: string, name: string) => Promise<boolean>;
}

/** Handlers of `/api/v1/agents`. */
export class AgentsOperations implements rest.AgentsOperations<AgentsCall> {
  readonly #options: AgentsOperationsOptions;

  constructor(options: AgentsOperationsOptions) {
    this.#options = options;
  }

  async list(request: rest.AgentsListInput, { membership }: AgentsCall) {
    const sandboxes = await this.#options.sandboxes();
    const agents = this.#options.catalogue.list().map((agent): Agent => {
      const sandbox = sandboxes.get(agent.agentType);
      return sandbox === undefined ? agent : { ...agent, sandbox };
    });
    const page = pageByKey(request, agents, ({ agentType }) => agentType);
    return listed(page, async (agent) => this.#withProblem(await this.#withMetering(agent, membership), membership));
  }

  async settings({ agentType }: rest.AgentsSettingsInput, { membership }: AgentsCall) {
    return { status: 200, body: await this.#options.settings(agentType, membership) } as const;
  }

  async check({ agentType }: rest.AgentsCheckInput, { membership }: AgentsCall) {
    return { status: 200, body: await this.#options.check(agentType, membership) } as const;
  }

  async #withMetering(agent: Agent, caller: Membership): Promise<Agent> {
    const { catalogue, personalKeys, prefersSignIn } = this.#options;
    const entry = catalogue.entries.get(agent.agentType);
    if (entry?.runtime !== "acp") return agent;
    if (agent.sandbox?.state !== "active") return { ...agent, meteredByProxy: false };
    const personal = await personalKeys(caller, agent.agentType);
    const usesSignIn = personal === null && (await prefersSignIn(agent.agentType, entry));
    return { ...agent, meteredByProxy: !usesSignIn && hasProxiedKey(entry, process.env, personal) };
  }

  async #withProblem(agent: Agent, caller: Membership): Promise<Agent> {
    const { catalogue, hasCredential } = this.#options;
    const problem = await catalogue.problem(agent.agentType, {
      env: process.env,
      hasCredential: (name) => hasCredential(caller, agent.agentType, name),
    });
    return problem === null ? agent : { ...agent, problem };
  }
}
