import type * as rest from "../../../generated/gateway/operations.ts";
import type { RepositoryFile, TrustRequest } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { found, retryOnConflict } from "../../core/request/resource.ts";
import { writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { reportingGitErrors } from "../../sessions/changes/diffs.ts";
import type { Mirrors } from "../remotes/mirrors.ts";
import type { Remote } from "../remotes/remote.ts";
import type { Remotes } from "../remotes/remotes.ts";
import { type RepositoryStore, withReview } from "../remotes/repository-store.ts";
import { examine, workingFolderOf } from "./repository-files.ts";
import { hashOf, isUnreviewed, OWN_FILE, setupOf } from "./setup-file.ts";
import { proposeSetup } from "./setup-proposal.ts";

export interface SetupOperationsOptions extends Pick<ModuleContext, "config"> {
  readonly store: Pick<RepositoryStore, "read" | "update">;
  readonly remotes: Pick<Remotes, "of" | "checked">;
  /** See `RepositoryTrust`. */
  readonly trust: { requestFor(remote: Remote, ref: string | undefined, agentType: string | undefined): Promise<TrustRequest | null> };
  readonly mirrors: Pick<Mirrors, "refreshBriefly" | "expectPresent" | "catchUp">;
}

/**
 * REST endpoints for the set-up of repositories. Only saved settings ever run, and only a client saves them, by sending the values that it
 * has shown. So no change of a file can come between a review and a run.
 */
export class SetupOperations implements rest.RepositorySetupsOperations<Call> {
  readonly #options: SetupOperationsOptions;

  constructor(options: SetupOperationsOptions) {
    this.#options = options;
  }

  async propose({ repositoryId, ref, agentType }: rest.RepositorySetupsProposeInput, { membership: { tenantId } }: Call) {
    const { repository, remote, findings } = await this.#examine(tenantId, repositoryId, ref);
    const consent = await reportingGitErrors(() => this.#options.trust.requestFor(remote, ref, agentType));
    return { status: 200, body: { ...proposeSetup(findings, repository), ...(consent && { consent }) } } as const;
  }

  store({ repositoryId }: rest.RepositorySetupsStoreInput, { membership: { tenantId }, actor }: Call) {
    const { store, config } = this.#options;
    return retryOnConflict(async () => {
      const { repository, remote, findings } = await this.#examine(tenantId, repositoryId);
      const old = findings.file?.path === OWN_FILE ? findings.file : null;
      if (old?.problem !== undefined) throw new GatewayError("CONFLICT", `${old.problem} Correct or delete the file first.`);
      if (old !== null && isUnreviewed(old, repository)) {
        throw new GatewayError("CONFLICT", `${OWN_FILE} has settings that nobody has reviewed. Accept or dismiss them first.`);
      }
      // A URL has no files to copy, but the folders of colleagues have.
      const settings = setupOf(repository.kind === "folder" ? repository : { ...repository, copyFiles: old?.settings.copyFiles });
      const file: RepositoryFile = { $schema: old?.plain?.$schema ?? schemaUrl(config), ...settings };
      const content = `${JSON.stringify(file, null, 2)}\n`;
      const folder = old === null || old.plain !== undefined ? workingFolderOf(remote) : null;
      if (folder !== null) {
        await writeFile(folder, content);
        await store.update(tenantId, repository, { ...repository, reviewedSetups: withReview(repository, hashOf({ settings })) }, actor);
      }
      return { status: 200, body: { path: OWN_FILE, content, isWritten: folder !== null } } as const;
    });
  }

  /** @throws GatewayError NOT_FOUND, FORBIDDEN, INVALID_STATE */
  #examine(tenantId: string, id: string, ref?: string) {
    const { store, remotes, mirrors } = this.#options;
    return reportingGitErrors(async () => {
      const repository = found(await store.read(tenantId, id), "repository");
      const remote = await remotes.checked(remotes.of(tenantId, repository));
      if (remote.kind !== "folder") {
        await mirrors.refreshBriefly(remote);
        await mirrors.expectPresent(remote);
      } else await mirrors.catchUp(remote);
      return { repository, remote, findings: await examine(remote, ref) };
    });
  }
}

/** Without a public address, it leads each colleague to the gateway on their own machine. Pure. */
function schemaUrl({ publicUrl, port }: ModuleContext["config"]): string {
  return (publicUrl ?? `http://127.0.0.1:${port}`).replace(/\/?$/, "/docs/json-schema/RepositoryFile.json");
}

/** @throws GatewayError INVALID_STATE */
async function writeFile(folder: string, content: string): Promise<void> {
  await writeWorkspaceFile(folder, OWN_FILE, content).catch(({ code }: NodeJS.ErrnoException) => {
    throw new GatewayError("INVALID_STATE", `${OWN_FILE} cannot be written into the folder (${code}).`);
  });
}
