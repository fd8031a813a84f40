import type { AgentCatalogue } from "../agents/catalogue.ts";
import { personalCredentialNames } from "../agents/entry-secrets.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import type { Membership, Person } from "../core/request/membership.ts";
import type { CredentialScope, SessionRecord } from "./session-record.ts";

/** Somebody who creates a session or directs its agent. A `Call` is one. */
export interface Director {
  readonly membership: Pick<Membership, "tenantId" | "userId" | "key">;
  /** See `Call`. */
  readonly isAutomatic?: boolean;
}

/** Facts about the keys and the sign-in that a person has for an agent. */
export interface PersonalSummary {
  /** Names of the tenant's credentials that the agent then does not need. */
  readonly replaced: readonly string[];
  /** Names among these that the agent does not receive at all. */
  readonly withheld: readonly string[];
  /** Changes with each of them. */
  readonly revision: string;
}

/** Access to the keys and sign-ins of people. */
export interface PersonalLookup {
  /** Returns null if the person has nothing that the agent uses. */
  summary(person: Person, agentType: string): Promise<PersonalSummary | null>;
  /** Returns the value of a credential; null if the person has none with this name. */
  find(person: Person, name: string): Promise<string | null>;
}

/** Returns the scope of a new session. @param hasServers whether it has MCP servers, which its creator may connect */
export type InitialScope = (creator: Director, agentType: string, hasServers: boolean) => Promise<CredentialScope>;

/** Whether an agent can use the keys or the sign-in of a person. */
export function takesPersonalCredentials(entry: ReturnType<AgentCatalogue["driven"]>["entry"]): boolean {
  return entry?.runtime === "acp" || personalCredentialNames(entry).length > 0;
}

/** Lets a session use the keys and sign-ins of a person only if their own request creates it. */
export function initialScope(personal: PersonalLookup, catalogue: Pick<AgentCatalogue, "driven">): InitialScope {
  return async (creator, agentType, hasServers) => {
    const { entry } = catalogue.driven(agentType);
    if (!isPerson(creator)) return "shared";
    if (!takesPersonalCredentials(entry)) return hasServers ? "undecided" : "shared";
    return (await personal.summary(creator.membership, agentType)) === null ? "undecided" : "personal";
  };
}

/**
 * Keeps the keys and sign-ins of a session's creator from everybody else. Whoever directs an agent can make it print them, or leave a
 * program in its workspace that does so later. So the first of two events decides permanently: the agent receives one of them, or somebody
 * else directs it.
 */
export class CredentialScopeGuard {
  readonly #record: SessionRecord;
  readonly #store: (scope: CredentialScope) => Promise<unknown>;
  #deciding: Promise<void> | undefined;

  constructor(record: SessionRecord, store: (scope: CredentialScope) => Promise<unknown>) {
    this.#record = record;
    this.#store = store;
  }

  /** Whether `admit` would reject somebody now. */
  excludes(director: Director): boolean {
    return this.#record.credentialScope === "personal" && !this.#isCreator(director);
  }

  /** Call it before a request reaches the agent, its settings or its workspace. @throws GatewayError FORBIDDEN */
  async admit(director: Director): Promise<void> {
    if (this.#isCreator(director)) return;
    await this.#decide("shared");
    if (!this.excludes(director)) return;
    const who = isPerson(director) ? "Only they can direct its agent." : "API keys and automations cannot direct its agent.";
    const message = `The session uses a personal key or sign-in of its creator. ${who} Fork the session to continue.`;
    throw new GatewayError("FORBIDDEN", message, { sessionId: this.#record.id });
  }

  /** Makes the session personal, unless it is shared. Returns whether it is personal. */
  async claim(): Promise<boolean> {
    await this.#decide("personal");
    return this.#record.credentialScope === "personal";
  }

  #decide(scope: CredentialScope): Promise<void> | undefined {
    if (this.#record.credentialScope !== "undecided") return undefined;
    this.#deciding ??= this.#store(scope)
      .then(() => {
        this.#record.credentialScope = scope;
      })
      .finally(() => {
        this.#deciding = undefined;
      });
    return this.#deciding;
  }

  #isCreator(director: Director): boolean {
    return isPerson(director) && director.membership.userId === this.#record.createdBy;
  }
}

function isPerson({ membership, isAutomatic = false }: Director): boolean {
  return membership.key === null && !isAutomatic;
}
