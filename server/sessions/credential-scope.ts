import type { AgentCatalogue } from "../agents/catalogue.ts";
import { personalCredentialNames } from "../agents/entry-secrets.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import type { Membership, Person } from "../core/request/membership.ts";
import { isUnattended } from "./session-kinds.ts";
import type { ScopeState, SessionRecord } from "./session-record.ts";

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
export type InitialScope = (creator: Director, agentType: string, hasServers: boolean) => Promise<ScopeState>;

/** Explanation for a reviewer or an attempt for which `withholdsAccounts` is true. */
export const WITHHELD_REASON =
  "Somebody else has directed the original session, so the agent gets no personal key, sign-in or MCP connection.";

/** Whether an agent can use the keys or the sign-in of a person. */
export function takesPersonalCredentials(entry: ReturnType<AgentCatalogue["driven"]>["entry"]): boolean {
  return entry?.runtime === "acp" || personalCredentialNames(entry).length > 0;
}

/** Lets a session use the keys and sign-ins of a person only if their own request creates it. */
export function initialScope(personal: PersonalLookup, catalogue: Pick<AgentCatalogue, "driven">): InitialScope {
  return async (creator, agentType, hasServers) => {
    const { entry } = catalogue.driven(agentType);
    if (!isPerson(creator)) return { credentialScope: "shared", authorship: "others" };
    if (!takesPersonalCredentials(entry)) return { credentialScope: hasServers ? "undecided" : "shared", authorship: "creator" };
    const own = await personal.summary(creator.membership, agentType);
    return { credentialScope: own === null ? "undecided" : "personal", authorship: "creator" };
  };
}

/** Whether, by its record, all work in a session is that of one person. Pure. */
export function isOnlyAuthor(director: Director, record: SessionRecord): boolean {
  return isCreator(director, record) && record.authorship === "creator" && !isUnattended(record);
}

/**
 * Returns the scope of a fork of other people's work. Whoever forks a session continues it as their own. An attempt or a reviewer gets none
 * of their accounts, because the prompts and files of the others direct it, and they read its result. Pure.
 *
 * @param initial the scope that a new session would have
 */
export function inheritedScope(initial: ScopeState, isAttempt: boolean): ScopeState {
  if (initial.authorship === "others") return initial;
  return { credentialScope: isAttempt ? "shared" : initial.credentialScope, authorship: "inherited" };
}

/** Whether a session is a person's attempt or reviewer on the work of others. Pure. */
export function withholdsAccounts({ attemptOf, credentialScope, authorship }: Readonly<SessionRecord>): boolean {
  return attemptOf !== null && credentialScope === "shared" && authorship === "inherited";
}

/**
 * Keeps the keys and sign-ins of a session's creator from everybody else. Whoever directs an agent can make it print them, or leave a
 * program in its workspace that does so later. So the first of two events decides permanently: the agent receives one of them, or somebody
 * else directs it.
 */
export class CredentialScopeGuard {
  readonly #record: SessionRecord;
  readonly #store: (state: ScopeState) => Promise<unknown>;
  #deciding: Promise<void> | undefined;

  constructor(record: SessionRecord, store: (state: ScopeState) => Promise<unknown>) {
    this.#record = record;
    this.#store = store;
  }

  /** Whether `admit` would reject somebody now. */
  excludes(director: Director): boolean {
    return this.#record.credentialScope === "personal" && !isCreator(director, this.#record);
  }

  /** Call it before a request reaches the agent, its settings or its workspace. @throws GatewayError FORBIDDEN */
  async admit(director: Director): Promise<void> {
    if (isCreator(director, this.#record)) return;
    const { credentialScope, authorship } = this.#record;
    if (credentialScope !== "personal" && authorship !== "others") await this.#decide({ credentialScope: "shared", authorship: "others" });
    if (!this.excludes(director)) return;
    const who = isPerson(director) ? "Only they can direct its agent." : "API keys and automations cannot direct its agent.";
    const message = `The session uses a personal key or sign-in of its creator. ${who} Fork the session to continue.`;
    throw new GatewayError("FORBIDDEN", message, { sessionId: this.#record.id });
  }

  /** Makes the session personal, unless it is shared. Returns whether it is personal. */
  async claim(): Promise<boolean> {
    const { credentialScope, authorship } = this.#record;
    if (credentialScope === "undecided") await this.#decide({ credentialScope: "personal", authorship });
    return this.#record.credentialScope === "personal";
  }

  #decide(state: ScopeState): Promise<void> {
    this.#deciding ??= this.#store(state)
      .then(() => {
        Object.assign(this.#record, state);
      })
      .finally(() => {
        this.#deciding = undefined;
      });
    return this.#deciding;
  }
}

function isCreator(director: Director, { createdBy }: SessionRecord): boolean {
  return isPerson(director) && director.membership.userId === createdBy;
}

function isPerson({ membership, isAutomatic = false }: Director): boolean {
  return membership.key === null && !isAutomatic;
}
