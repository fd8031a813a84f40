import { isDeepStrictEqual } from "node:util";
import { LRUCache } from "lru-cache";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import { type Actor, BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import type { OutdateAgents } from "../../sessions/directory/outdate-agents.ts";
import { nullIfUnusable } from "../failures.ts";
import type { FolderAccess } from "../folders/folder-access.ts";
import { checkRepositoryFolder, stampOfFolder } from "../folders/folder-check.ts";
import { deleteRulesIn } from "../permission-rules/permission-rules.ts";
import { headOf } from "./mirror-git.ts";
import { type Mirrors, WAIT_MS } from "./mirrors.ts";
import { marksOfMirror, type Sighting, sightFolder } from "./project-marks.ts";
import type { Remote } from "./remote.ts";
import { type RepositoryFields, type RepositorySettings, RepositoryStore, type StoredRepository, setProject } from "./repository-store.ts";

export interface CheckedRepositoriesOptions {
  readonly storage: Pick<Storage, "query" | "transact">;
  readonly folders: Pick<FolderAccess, "check">;
  readonly hostGrants: { deleteOfRepository(tenantId: string, repositoryId: string): Promise<void> };
  readonly outdateAgents: OutdateAgents;
}

/** The settings to which people have agreed for one project, as they are without consent. */
const NO_CONSENT = {
  isTrusted: false,
  acceptedVersions: null,
  reviewedSetups: null,
  setupCommand: null,
  runCommand: null,
  testCommand: null,
  fixCommand: null,
  copyFiles: null,
  ownLogin: null,
} as const satisfies Partial<RepositorySettings>;

const MAX_KNOWN_FOLDERS = 1000;

/** The registered repositories. Reading one withdraws its consent if its folder has another project now. */
export class CheckedRepositories extends RepositoryStore {
  readonly #options: CheckedRepositoriesOptions;
  /** By folder: its stamp and the marks that it had then. */
  readonly #confirmed = new LRUCache<string, string>({ max: MAX_KNOWN_FOLDERS });
  /** By folder, so that the readers who come after a change share one check. */
  readonly #sightings = new SerialQueue();

  constructor(options: CheckedRepositoriesOptions) {
    super(options.storage);
    this.#options = options;
  }

  /** @param isForChange whether the result is stored again, so that a clone in progress cannot be awaited */
  override async read(tenantId: string, id: string, isForChange = false): Promise<StoredRepository | null> {
    const repository = await super.read(tenantId, id);
    if (repository?.kind !== "folder") return repository;
    const { location, project } = repository;
    const sighting = await this.#sightings.run(location, () => this.#sight(tenantId, repository));
    if (sighting === undefined) return repository;
    if (sighting?.isSame) {
      const { marks } = sighting;
      if (!isDeepStrictEqual(marks, project?.marks)) await this.setProject(tenantId, repository, { ...project, marks });
      return { ...repository, project: { ...project, marks } };
    }
    if (sighting === null && (isForChange || !project)) return repository;
    // It may still turn out to be the same project.
    if (sighting === null || (sighting.isFilling && !isForChange)) return withConsentFor(repository, { isSame: false, marks: [] });
    await this.change(tenantId, repository, withConsentFor(repository, sighting), sighting, BY_GATEWAY).catch((error: unknown) => {
      if (!isConditionFailure(error)) throw error;
    });
    return this.read(tenantId, id, isForChange);
  }

  /** Returns null if the project cannot be read; undefined if it is confirmed, or nothing can use the folder. */
  async #sight(tenantId: string, { location, project }: StoredRepository): Promise<Sighting | null | undefined> {
    const stamp = await stampOfFolder(location);
    if (stamp !== null && this.#confirmed.get(location) === `${stamp} ${project?.marks}`) return undefined;
    if ((await checkRepositoryFolder(this.#options.folders, tenantId, location).catch(nullIfUnusable)) === null) return undefined;
    const sighting = await sightFolder(location, project?.marks).catch(nullIfUnusable);
    if (stamp !== null && sighting?.isSame) this.#confirmed.set(location, `${stamp} ${sighting.marks}`);
    return sighting;
  }

  /** Like `update`, together with the project that was found. Another project also loses the permission rules and the permitted hosts. */
  async change(tenantId: string, old: RepositoryFields, settings: RepositorySettings, sighting: Sighting, actor: Actor): Promise<void> {
    const { id, version } = old;
    const project = setProject({ id, version: version + 1 }, withConsentFor(old, sighting).project);
    if (sighting.isSame) return this.update(tenantId, old, settings, actor, [project]);
    // First, so that a crash leaves no host permitted for the new project.
    await this.#options.hostGrants.deleteOfRepository(tenantId, id);
    await this.update(tenantId, old, settings, actor, [project, deleteRulesIn(id)]);
    // The start of one of these agents may be waiting for this call.
    void this.#options.outdateAgents({ tenantId, agentTypes: [], repositoryId: id });
  }

  /**
   * Compares the project at a new location with that of a repository. One that cannot be read counts as another.
   *
   * @param moved the remote with the new location
   */
  async sightAt(moved: Remote, old: RepositoryFields, mirrors: Pick<Mirrors, "catchUp" | "refresh" | "stop">): Promise<Sighting> {
    const { tenantId, mirror } = moved;
    await mirrors.catchUp(moved);
    const stored = old.project?.marks ?? [];
    const known = stored.length > 0 || (await headOf(mirror)) === null ? stored : await marksOfMirror(mirror);
    const unreadable = { isSame: false, marks: [] };
    if (moved.kind === "folder") {
      return (await sightFolder(moved.location, known.length > 0 ? known : undefined).catch(nullIfUnusable)) ?? unreadable;
    }
    if (known.length === 0) return { isSame: true, marks: [] };
    // The mirror is about to lose the branches of the former location.
    await this.setProject(tenantId, old, { ...old.project, marks: known });
    await mirrors.stop(({ id, location }) => id === old.id && location !== moved.location);
    let marks = null as string[] | null;
    const fetching = mirrors.refresh(moved).then(async () => {
      marks = await marksOfMirror(mirror);
    });
    await waitAtMost(Promise.allSettled([fetching]), WAIT_MS);
    return marks === null ? unreadable : { isSame: marks.some((mark) => known.includes(mark)), marks };
  }
}

/** Returns a repository with the project that was found, and with the consent that this one has. Pure. */
export function withConsentFor<Repository extends RepositoryFields>(repository: Repository, { isSame, marks }: Sighting) {
  return isSame
    ? { ...repository, project: { ...repository.project, marks } }
    : { ...repository, ...NO_CONSENT, project: { marks, hasPredecessor: true as const } };
}
