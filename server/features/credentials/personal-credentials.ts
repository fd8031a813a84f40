import { randomUUID } from "node:crypto";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { modelKeyNames, personalCredentialNames } from "../../agents/entry-secrets.ts";
import { KNOWN_HOMES } from "../../agents/known-agents.ts";
import type { EncryptedColumn, ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Person } from "../../core/request/membership.ts";
import { checkPreconditions, found, type Preconditions, retryOnConflict } from "../../core/request/resource.ts";
import { type Columns, fromRows, type Row } from "../../core/storage/columns.ts";
import { type Actor, journalEntry } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { SecretOwner } from "../../core/util/sealed-record.ts";
import { transactAsMember } from "../../identity/people/members/holdings.ts";
import type { PersonalLookup, PersonalSummary } from "../../sessions/credential-scope.ts";
import { USE_INTERVAL_MS } from "./credentials.ts";
import type { SignInStore, StoredSignIn } from "./sign-in-store.ts";

/** A credential of a member. */
export interface PersonalCredential {
  /** Changes with the value, but not if the value is encrypted again. */
  readonly id: string;
  readonly name: string;
  readonly sealed: string;
  /** Unix milliseconds. */
  readonly updatedAt: number;
  /** Unix milliseconds; null if it was never used. */
  readonly lastUsedAt: number | null;
}

export type PersonalCredentialsOptions = Pick<ModuleContext, "storage" | "secrets" | "logger" | "now">;

export const PERSONAL_SECRETS: EncryptedColumn = { table: "personal_credentials", column: "value", path: "me/credentials", names: "id" };

const COLUMNS: Columns<PersonalCredential> = {
  id: "id",
  name: "name",
  sealed: "value",
  updatedAt: "updated_at",
  lastUsedAt: "last_used_at",
};

/** The table `personal_credentials`, without the rows of `McpSecrets`. */
export class PersonalCredentials {
  readonly #options: PersonalCredentialsOptions;

  constructor(options: PersonalCredentialsOptions) {
    this.#options = options;
  }

  /** Lists the credentials of a person by name. */
  async list({ tenantId, userId }: Person): Promise<PersonalCredential[]> {
    const sql = "SELECT * FROM personal_credentials WHERE user_id = ? AND name NOT LIKE '%:%' ORDER BY name";
    return fromRows(COLUMNS, await this.#options.storage.query<Row>({ kind: "registry", tenantId }, sql, [userId]));
  }

  async read(person: Person, name: string): Promise<PersonalCredential | null> {
    return (await this.list(person)).find((credential) => credential.name === name) ?? null;
  }

  /** Returns the value of a credential, and records its use in the background. @throws SealedSecretError */
  async use(tenantId: string, { id, sealed, lastUsedAt }: PersonalCredential): Promise<string> {
    const { storage, secrets, now, logger } = this.#options;
    const value = await secrets.open(secretOwner(tenantId, id), sealed);
    if (now() - (lastUsedAt ?? 0) < USE_INTERVAL_MS) return value;
    storage
      .transact({ kind: "registry", tenantId }, [
        { sql: "UPDATE personal_credentials SET last_used_at = ? WHERE id = ?", params: [now(), id] },
      ])
      .catch((error: unknown) => logger.warn({ tenantId, error }, "failed to record the use of a credential"));
    return value;
  }

  /** Creates or replaces a credential. @throws GatewayError INVALID_MESSAGE, VERSION_CONFLICT, PRECONDITION_FAILED */
  async write(person: Person, { name, value }: { name: string; value: string }, preconditions: Preconditions, actor: Actor) {
    const { storage, secrets, now } = this.#options;
    const { tenantId, userId } = person;
    const id = randomUUID();
    const sealed = await secrets.seal(secretOwner(tenantId, id), value);
    return retryOnConflict(async () => {
      const all = await this.list(person);
      const current = all.find((credential) => credential.name === name);
      checkPreconditions(preconditions, current?.id ?? null, "credential");
      if (current === undefined && all.length >= LIMITS.personalCredentials) {
        throw new GatewayError("INVALID_MESSAGE", `The maximum of ${LIMITS.personalCredentials} credentials is reached. Delete one first.`);
      }
      const written: PersonalCredential = { id, name, sealed, updatedAt: now(), lastUsedAt: current?.lastUsedAt ?? null };
      const states = { before: current === undefined ? null : { name }, after: { name } };
      await transactAsMember(storage, tenantId, userId, [
        current === undefined ? insertion(userId, written) : replacement(current.id, written),
        journalEntry(actor, { type: "personal_credential.changed", subject: `members/${userId}`, data: { name }, ...states }),
      ]);
      return { credential: written, isNew: current === undefined };
    });
  }

  /** @throws GatewayError NOT_FOUND, VERSION_CONFLICT, PRECONDITION_FAILED */
  async delete(person: Person, name: string, preconditions: Preconditions, actor: Actor): Promise<void> {
    const { tenantId, userId } = person;
    await retryOnConflict(async () => {
      const { id } = found(await this.read(person, name), "credential");
      checkPreconditions(preconditions, id, "credential");
      await this.#options.storage.transact({ kind: "registry", tenantId }, [
        { sql: "DELETE FROM personal_credentials WHERE id = ?", params: [id], expectChanges: 1 },
        journalEntry(actor, {
          type: "personal_credential.deleted",
          subject: `members/${userId}`,
          data: { name },
          before: { name },
          after: null,
        }),
      ]);
    });
  }
}

/** Returns the statement that deletes all credentials of a member. */
export function deleteCredentialsOf(userId: string): Statement {
  return { sql: "DELETE FROM personal_credentials WHERE user_id = ?", params: [userId] };
}

function insertion(userId: string, { id, name, sealed, updatedAt }: PersonalCredential): Statement {
  const sql = `INSERT OR IGNORE INTO personal_credentials (id, user_id, name, value, updated_at)
    SELECT ?, ?, ?, ?, ? WHERE (SELECT count(*) FROM personal_credentials WHERE user_id = ? AND name NOT LIKE '%:%') < ?`;
  return { sql, params: [id, userId, name, sealed, updatedAt, userId, LIMITS.personalCredentials], expectChanges: 1 };
}

function replacement(formerId: string, { id, sealed, updatedAt }: PersonalCredential): Statement {
  const sql = "UPDATE personal_credentials SET id = ?, value = ?, updated_at = ? WHERE id = ?";
  return { sql, params: [id, sealed, updatedAt, formerId], expectChanges: 1 };
}

/** Returns the name under which the value of a row is encrypted. */
export function secretOwner(tenantId: string, id: string): SecretOwner {
  return { tenantId, name: `${PERSONAL_SECRETS.path}/${id}` };
}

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
