import { isAbsolute } from "node:path";
import { SCALARS } from "../../generated/gateway/scalars.ts";
import type { NewRepository } from "../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../core/request/gateway-error.ts";
import { truncate } from "../core/security/error-message.ts";
import { permittedHost } from "../core/security/restricted-fetch.ts";
import { omitNull } from "../core/util/objects.ts";
import type { FolderAccess } from "./folders/folder-access.ts";
import { checkRepositoryFolder } from "./folders/folder-check.ts";
import { isSameRepository, serverLocation, withoutEnding } from "./git-address.ts";
import type { RepositorySettings, RepositoryStore } from "./remotes/repository-store.ts";
import { textViolationOf } from "./setup/setup-file.ts";

type Place = Pick<NewRepository, "kind" | "location">;

/** The registered repositories, for other modules. */
export interface RepositoryRegistry {
  readonly store: Pick<RepositoryStore, "read" | "all" | "insert">;
  readonly registration: Registration;
}

/** Checks what a repository is registered with. */
export class Registration {
  readonly #folders: FolderAccess;
  readonly #isPermitted: (url: URL) => boolean;

  /** @param networks private networks in which servers may be */
  constructor(folders: FolderAccess, networks: readonly string[]) {
    this.#folders = folders;
    this.#isPermitted = permittedHost(networks);
  }

  /** Returns a location as it is stored. @throws GatewayError INVALID_MESSAGE; for a folder also FORBIDDEN, NOT_FOUND */
  async locationOf(tenantId: string, { kind, location }: Place): Promise<string> {
    if (kind === "folder") {
      const rule = "must be the absolute path of a git repository";
      if (!isAbsolute(location)) throw invalidField("/location", rule, `The location of a folder ${rule}.`);
      return checkRepositoryFolder(this.#folders, tenantId, location).catch((error: unknown) => {
        throw error instanceof GatewayError && error.code === "INVALID_STATE" ? invalidField("/location", rule, error.message) : error;
      });
    }
    const url = serverLocation(kind, location);
    if (this.#isPermitted(new URL(url))) return url;
    const rule = "must not be in a private network, unless the operator permits it by INTEGRATION_NETWORKS";
    throw invalidField("/location", rule, `The location ${rule}.`);
  }
}

/** Returns the settings of a new repository. By default, its name is the last part of its location. Pure. */
export function newSettings(
  given: Pick<NewRepository, "name"> & Partial<CloneSettings>,
  location: string,
): Omit<RepositorySettings, "location"> {
  const name = given.name ?? truncate(withoutEnding(location).split("/").findLast(Boolean) ?? location, SCALARS.RepositoryTitle.maxLength);
  return {
    name,
    credential: null,
    ownLogin: null,
    autoReview: null,
    reviewedSetups: null,
    acceptedVersions: null,
    ...storedCloneSettings(given),
  };
}

/** Whether a registered repository is at a location. Pure. */
export function isAt(registered: Place, { kind, location }: Place): boolean {
  return kind === "folder" ? registered.location === location : isSameRepository(registered, location);
}

/** Rejects settings that a kind of repository cannot use. @throws GatewayError INVALID_MESSAGE */
export function checkSettings(kind: NewRepository["kind"], settings: Partial<Omit<RepositorySettings, "ownLogin">>): void {
  const { credential, copyFiles } = settings;
  const violation = textViolationOf(settings);
  if (violation !== undefined) throw invalidField(violation.path, violation.message);
  if (kind === "folder" && credential != null) throw invalidField("/credential", "must be omitted for a folder");
  if (kind !== "folder" && copyFiles != null && copyFiles.length > 0)
    throw invalidField("/copyFiles", "must be omitted except for a folder");
}

/** Settings for placing, preparing and testing the clones of a repository. */
type CloneSettings = Omit<
  RepositorySettings,
  "name" | "location" | "credential" | "ownLogin" | "reviewedSetups" | "acceptedVersions" | "autoReview"
>;

/** Returns the settings of a request or an archive as they are stored. Pure. */
export function storedCloneSettings(given: Partial<CloneSettings>): CloneSettings {
  const { setupCommand = null, copyFiles = null, runCommand = null, testCommand = null, testPaths, testTimeLimitMs = null } = given;
  const tests = { testCommand, testPaths: testPaths?.length ? testPaths : null, testTimeLimitMs };
  const workerLabels = given.workerLabels?.length ? given.workerLabels : null;
  return {
    setupCommand,
    copyFiles,
    runCommand,
    fixCommand: given.fixCommand ?? null,
    branchPattern: given.branchPattern ?? null,
    workerLabels,
    unneededFilters: given.unneededFilters?.length ? given.unneededFilters : null,
    isTrusted: given.isTrusted ?? true,
    ...tests,
  };
}

/** Returns stored settings as responses and archives contain them. Pure. */
export function presentCloneSettings(stored: CloneSettings): Pick<NewRepository, keyof CloneSettings> {
  const { setupCommand, copyFiles, runCommand, fixCommand, branchPattern, testCommand, testPaths, testTimeLimitMs, workerLabels } = stored;
  return {
    ...omitNull({ setupCommand, runCommand, fixCommand, branchPattern, testCommand, testTimeLimitMs }),
    ...(copyFiles && { copyFiles: [...copyFiles] }),
    ...(testPaths && { testPaths: [...testPaths] }),
    ...(workerLabels && { workerLabels: [...workerLabels] }),
    ...(stored.unneededFilters && { unneededFilters: [...stored.unneededFilters] }),
    ...(!stored.isTrusted && { isTrusted: false }),
  };
}
