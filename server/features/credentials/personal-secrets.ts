import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { KNOWN_HOMES } from "../../agents/known-agents.ts";
import { modelKeyNames, personalCredentialNames } from "../../agents/personal-credential-names.ts";
import type { Person } from "../../core/request/membership.ts";
import type { PersonalLookup, PersonalSummary } from "../../sessions/credential-scope.ts";
import type { PersonalCredential, PersonalCredentials } from "./personal-credentials.ts";
import type { SignInStore, StoredSignIn } from "./sign-in-store.ts";

/** The keys and the sign-in that a person has for an agent. */
export interface PersonalSecrets {
  readonly credentials: readonly PersonalCredential[];
  /** Names of those among them that are keys for the model of an agent program. */
  readonly modelKeys: readonly string[];
  /** Null also if they have such a key, which takes precedence. */
  readonly signIn: StoredSignIn | null;
  /** Variables with model keys of the tenant or the operator that the agent must not receive, because it could prefer them. */
  readonly withheld: readonly string[];
}

/** Looks up the keys and sign-ins that people have for agents. */
export class PersonalSecretsLookup implements PersonalLookup {
  readonly #credentials: PersonalCredentials;
  readonly #signIns: Pick<SignInStore, "find">;
  readonly #catalogue: Pick<AgentCatalogue, "driven">;

  constructor(credentials: PersonalCredentials, signIns: Pick<SignInStore, "find">, catalogue: Pick<AgentCatalogue, "driven">) {
    this.#credentials = credentials;
    this.#signIns = signIns;
    this.#catalogue = catalogue;
  }

  /** Returns null if the person has nothing that the agent uses. */
  async forAgent(person: Person, agentType: string): Promise<PersonalSecrets | null> {
    const { entry } = this.#catalogue.driven(agentType);
    const names = personalCredentialNames(entry);
    const credentials = names.length === 0 ? [] : (await this.#credentials.list(person)).filter(({ name }) => names.includes(name));
    const keyNames = modelKeyNames(entry);
    const modelKeys = keyNames.filter((keyName) => credentials.some(({ name }) => name === keyName));
    const signIn = modelKeys.length > 0 ? null : await this.#signIns.find(person, agentType);
    if (credentials.length === 0 && signIn === null) return null;
    const rivals = KNOWN_HOMES.flatMap(({ keyVariables }) => (keyVariables.some((name) => modelKeys.includes(name)) ? keyVariables : []));
    const withheld = keyNames.filter((name) => !modelKeys.includes(name) && (signIn !== null || rivals.includes(name)));
    return { credentials, modelKeys, signIn, withheld };
  }

  async summary(person: Person, agentType: string): Promise<PersonalSummary | null> {
    const own = await this.forAgent(person, agentType);
    if (own === null) return null;
    const { credentials, signIn, withheld } = own;
    return {
      replaced: [...credentials.map(({ name }) => name), ...withheld],
      withheld,
      revision: [...credentials.map(({ id }) => id), signIn?.folder].join(),
    };
  }

  async find(person: Person, name: string): Promise<string | null> {
    const credential = await this.#credentials.read(person, name);
    return credential === null ? null : this.#credentials.use(person.tenantId, credential);
  }
}
