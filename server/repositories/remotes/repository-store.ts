import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { AutoReview, RepositoryPatch } from "../../../generated/gateway/types.ts";
import { type Columns, flag, fromRows, json, toSql } from "../../core/storage/columns.ts";
import { type Actor, type EntryDraft, journalEntry } from "../../core/storage/journal-entry.ts";
import type { SqlValue, Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";
import type { OwnLogin } from "../folders/consent.ts";
import { deleteRulesIn } from "../permission-rules/permission-rules.ts";
import type { Remote } from "./remote.ts";

/** The project at the location of a repository, to which its consent belongs. */
export interface Project {
  /** Commits by which it is recognized. Without any, a text that identifies the git directory of its folder. */
  readonly marks: readonly string[];
  /** Set if another project was there before, to which the trust that agents have recorded for the path may belong. */
  readonly hasPredecessor?: true;
}

/** Fields of a repository that people can change. */
export interface RepositorySettings {
  readonly name: string;
  readonly location: Remote["location"];
  readonly credential: string | null;
  readonly ownLogin: OwnLogin | null;
  readonly setupCommand: string | null;
  readonly copyFiles: readonly string[] | null;
  readonly runCommand: string | null;
  readonly fixCommand: string | null;
  readonly branchPattern: string | null;
  readonly testCommand: string | null;
  /** Null for the default patterns; never empty. */
  readonly testPaths: readonly string[] | null;
  readonly testTimeLimitMs: number | null;
  readonly autoReview: AutoReview | null;
  /** Never empty. */
  readonly workerLabels: readonly string[] | null;
  /** Never empty. */
  readonly unneededFilters: readonly string[] | null;
  /** Hashes of the set-up files that people have accepted or dismissed, newest first; null before the first review. */
  readonly reviewedSetups: readonly string[] | null;
  readonly isTrusted: boolean;
  /** Newest first. */
  readonly acceptedVersions: readonly string[] | null;
}

export interface RepositoryFields extends RepositorySettings, Pick<Remote, "kind"> {
  readonly id: string;
  /** Null or absent until it is examined. */
  readonly project?: Project | null;
  readonly createdBy: string;
  /** Unix milliseconds. */
  readonly createdAt: number;
  readonly version: number;
}

export interface StoredRepository extends RepositoryFields {
  /** Position in the order of registration. */
  readonly number: number;
}

const SETTINGS: Columns<RepositorySettings> = {
  name: "name",
  location: "location",
  credential: "credential",
  ownLogin: json("own_login"),
  setupCommand: "setup_command",
  copyFiles: json("copy_files"),
  runCommand: "run_command",
  fixCommand: "fix_command",
  branchPattern: "branch_pattern",
  testCommand: "test_command",
  testPaths: json("test_paths"),
  testTimeLimitMs: "test_time_limit_ms",
  autoReview: json("auto_review"),
  workerLabels: json("worker_labels"),
  unneededFilters: json("unneeded_filters"),
  reviewedSetups: json("reviewed_setups"),
  isTrusted: flag("is_trusted"),
  acceptedVersions: json("accepted_versions"),
};

const FIELDS: Columns<Omit<RepositoryFields, "project">> = {
  ...SETTINGS,
  id: "id",
  kind: "kind",
  createdBy: "created_by",
  createdAt: "created_at",
  version: "version",
};

const COLUMNS: Columns<StoredRepository> = { ...FIELDS, project: json("project"), number: "number" };

/** Number of reviews that are remembered, so that a session on an older branch does not report its file. */
const MAX_REVIEWS = 20;

/** Returns the reviews of a repository with a further one, if it is given. Pure. */
export function withReview({ reviewedSetups }: RepositorySettings, hash: string | undefined): RepositorySettings["reviewedSetups"] {
  return hash === undefined ? reviewedSetups : [...new Set([hash, ...(reviewedSetups ?? [])])].slice(0, MAX_REVIEWS);
}

/** Number of accepted versions of pull requests that are remembered. */
const MAX_VERSIONS = 100;

/** Returns the accepted versions of a repository after a patch. Pure. */
export function withVersions(old: RepositorySettings, { isTrusted, acceptedVersions = [] }: RepositoryPatch): string[] | null {
  const versions = new Set([...acceptedVersions, ...((isTrusted !== false && old.acceptedVersions) || [])]);
  return versions.size === 0 ? null : [...versions].slice(0, MAX_VERSIONS);
}

/** Reads and writes the registered repositories of a tenant. */
export class RepositoryStore {
  readonly #storage: Pick<Storage, "query" | "transact">;

  constructor(storage: Pick<Storage, "query" | "transact">) {
    this.#storage = storage;
  }

  async read(tenantId: string, id: string): Promise<StoredRepository | null> {
    const [repository] = await this.#query(tenantId, "SELECT * FROM repositories WHERE id = ?", [id]);
    return repository ?? null;
  }

  /** Lists repositories, newest first. @param before `number` of the last repository of the previous page */
  list(tenantId: string, before: number, limit: number): Promise<StoredRepository[]> {
    return this.#query(tenantId, "SELECT * FROM repositories WHERE number < ? ORDER BY number DESC LIMIT ?", [before, limit]);
  }

  /** Returns all repositories. A conversion can have registered more than the limit. */
  all(tenantId: string): Promise<StoredRepository[]> {
    return this.list(tenantId, Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);
  }

  /** @param then further statements of the transaction @throws StorageError `condition` at the limit, or if the location is registered */
  async insert(
    tenantId: string,
    repository: RepositoryFields,
    actor: Actor,
    then: readonly Statement[],
    limit: number = LIMITS.repositories,
  ): Promise<void> {
    const { names, placeholders, values } = toSql(FIELDS, repository);
    const statement = {
      sql: `INSERT INTO repositories (${names}) SELECT ${placeholders} WHERE (SELECT count(*) FROM repositories) < ? ON CONFLICT DO NOTHING`,
      params: [...values, limit],
    };
    await this.#change(tenantId, statement, actor, repositoryEntry("repository.created", null, repository), then);
  }

  /**
   * @param then further statements of the transaction
   * @throws StorageError `condition` if the repository has changed since it was read, or if another one has the location
   */
  async update(
    tenantId: string,
    repository: RepositoryFields,
    settings: RepositorySettings,
    actor: Actor,
    then: readonly Statement[] = [],
  ): Promise<void> {
    const { assignments, values } = toSql(SETTINGS, settings);
    const statement = {
      sql: `UPDATE repositories SET ${assignments}, version = version + 1 WHERE id = ? AND version = ?
        AND NOT EXISTS (SELECT 1 FROM repositories AS other WHERE other.location = ? AND other.id <> ?)`,
      params: [...values, repository.id, repository.version, settings.location, repository.id],
    };
    await this.#change(tenantId, statement, actor, repositoryEntry("repository.changed", repository, { ...repository, ...settings }), then);
  }

  /** Stores the project of a repository, unless that has changed since it was read. The version stays. */
  async setProject(tenantId: string, { id, version }: RepositoryFields, project: Project): Promise<void> {
    await this.#storage.transact({ kind: "registry", tenantId }, [setProject({ id, version }, project)]);
  }

  /** @throws StorageError `condition` if the repository has changed since it was read */
  async delete(tenantId: string, repository: RepositoryFields, actor: Actor): Promise<void> {
    const statement = { sql: "DELETE FROM repositories WHERE id = ? AND version = ?", params: [repository.id, repository.version] };
    await this.#change(tenantId, statement, actor, repositoryEntry("repository.deleted", repository, null), [deleteRulesIn(repository.id)]);
  }

  async #change(tenantId: string, statement: Statement, actor: Actor, entry: EntryDraft, then: readonly Statement[] = []) {
    const statements = [{ ...statement, expectChanges: 1 }, journalEntry(actor, entry), ...then];
    await this.#storage.transact({ kind: "registry", tenantId }, statements);
  }

  async #query(tenantId: string, sql: string, params: SqlValue[]): Promise<StoredRepository[]> {
    return fromRows(COLUMNS, await this.#storage.query({ kind: "registry", tenantId }, sql, params));
  }
}

/** Returns the statement that stores the project of a repository in one of its versions. */
export function setProject({ id, version }: Pick<RepositoryFields, "id" | "version">, project: Project): Statement {
  return { sql: "UPDATE repositories SET project = ? WHERE id = ? AND version = ?", params: [JSON.stringify(project), id, version] };
}

function repositoryEntry(
  type: "repository.created" | "repository.changed" | "repository.deleted",
  before: RepositoryFields | null,
  after: RepositoryFields | null,
): EntryDraft {
  const subject = `repositories/${(before ?? after)?.id}`;
  return { type, subject, data: {}, before: before && auditedState(before), after: after && auditedState(after) };
}

function auditedState(repository: RepositoryFields) {
  const { name, kind, location, credential, setupCommand, copyFiles, runCommand, testCommand, testPaths, testTimeLimitMs } = repository;
  const reviewedSetup = repository.reviewedSetups?.[0] ?? null;
  const ownLogin = repository.ownLogin && { ownLogin: repository.ownLogin.location };
  return {
    name,
    kind,
    location,
    credential,
    setupCommand,
    copyFiles,
    runCommand,
    testCommand,
    testPaths,
    testTimeLimitMs,
    reviewedSetup,
    ...ownLogin,
    ...(repository.ownLogin?.account && { ownLoginAccount: repository.ownLogin.account }),
    ...(!repository.isTrusted && { isTrusted: false }),
    ...(repository.acceptedVersions && { acceptedVersions: repository.acceptedVersions }),
    ...(repository.autoReview && { autoReview: repository.autoReview }),
    ...(repository.workerLabels && { workerLabels: repository.workerLabels }),
    ...(repository.unneededFilters && { unneededFilters: repository.unneededFilters }),
    ...(repository.fixCommand !== null && { fixCommand: repository.fixCommand }),
    ...(repository.branchPattern !== null && { branchPattern: repository.branchPattern }),
  };
}
