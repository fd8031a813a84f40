import type * as rest from "../../../generated/gateway/operations.ts";
import type { Credential } from "../../../generated/gateway/types.ts";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { personalCredentialNames } from "../../agents/entry-secrets.ts";
import type { Call } from "../../core/request/call.ts";
import type { Person } from "../../core/request/membership.ts";
import { listed, pageByKey } from "../../core/request/paging.ts";
import { created, found, versioned } from "../../core/request/resource.ts";
import { checkValue } from "./credentials-operations.ts";
import type { PersonalCredential, PersonalCredentials } from "./personal-credentials.ts";

export interface PersonalCredentialsOperationsOptions {
  readonly credentials: PersonalCredentials;
  readonly catalogue: Pick<AgentCatalogue, "list" | "driven">;
  /** Called when the credential of some agent types has changed for a person. */
  readonly onChange: (person: Person, agentTypes: readonly string[]) => Promise<void>;
}

/** `/api/v1/me/credentials` */
export class PersonalCredentialsOperations implements rest.PersonalCredentialsOperations<Call> {
  readonly #options: PersonalCredentialsOperationsOptions;

  constructor(options: PersonalCredentialsOperationsOptions) {
    this.#options = options;
  }

  async list(request: rest.PersonalCredentialsListInput, { membership }: Call) {
    const page = pageByKey(request, await this.#options.credentials.list(membership), ({ name }) => name);
    return listed(page, (credential) => this.#view(credential, membership));
  }

  async read({ name }: rest.PersonalCredentialsReadInput, { membership }: Call) {
    const credential = found(await this.#options.credentials.read(membership, name), "credential");
    return versioned(credential.id, this.#view(credential, membership));
  }

  async write({ name, body: { value }, ...preconditions }: rest.PersonalCredentialsWriteInput, { membership, actor }: Call) {
    const { credentials, onChange } = this.#options;
    checkValue(value);
    const { credential, isNew } = await credentials.write(membership, { name, value }, preconditions, actor);
    await onChange(membership, this.#usersOf(name));
    const view = this.#view(credential, membership);
    return isNew ? created(`me/credentials/${name}`, credential.id, view) : versioned(credential.id, view);
  }

  async delete({ name, ...preconditions }: rest.PersonalCredentialsDeleteInput, { membership, actor }: Call) {
    const { credentials, onChange } = this.#options;
    await credentials.delete(membership, name, preconditions, actor);
    await onChange(membership, this.#usersOf(name));
    return { status: 204 } as const;
  }

  /** Returns the agent types that use a personal credential. */
  #usersOf(name: string): string[] {
    const { catalogue } = this.#options;
    const agentTypes = catalogue.list().map(({ agentType }) => agentType);
    return agentTypes.filter((agentType) => personalCredentialNames(catalogue.driven(agentType).entry).includes(name));
  }

  #view({ name, lastUsedAt, updatedAt }: PersonalCredential, { userId }: Person): Credential {
    const usedBy = this.#usersOf(name).map((agentType) => `agents/${agentType}`);
    const lastUse = lastUsedAt === null ? {} : { lastUsedAt: new Date(lastUsedAt).toISOString() };
    return { name, usedBy, ...lastUse, updatedAt: new Date(updatedAt).toISOString(), updatedBy: userId };
  }
}
