import type * as rest from "../../../generated/gateway/operations.ts";
import type { CommitReceipt } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { reportStep } from "../../core/request/progress.ts";
import { projectFolder } from "../../files/workspace/project-folder.ts";
import { CheckpointHistory } from "../../sessions/changes/checkpoint-history.ts";
import { expectCloned, reportingGitErrors } from "../../sessions/changes/diffs.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { expectAccepted } from "../folders/folder-programs.ts";
import { type Author, folderAuthor } from "../folders/user-git.ts";
import type { OutgoingCheck } from "../outgoing/outgoing-check.ts";
import type { BranchNames } from "../remotes/branch-names.ts";
import type { Remote } from "../remotes/remote.ts";
import type { Remotes } from "../remotes/remotes.ts";
import { CommitDelivery } from "./commit-delivery.ts";
import { Committer } from "./committer.ts";
import type { GitConventions } from "./git-conventions.ts";

/** REST operations that commit the files of a session, and bring its work into a folder. */
export class CommitsOperations implements rest.SessionCommitsOperations<SessionCall> {
  readonly #committer: Committer;
  readonly #delivery: CommitDelivery;
  readonly #remotes: Pick<Remotes, "ofSession">;
  readonly #conventions: Pick<GitConventions, "of">;
  readonly #devMode: boolean;

  constructor(
    { storage, config, gateways }: Pick<ModuleContext, "storage" | "config" | "gateways">,
    parts: SessionParts,
    remotes: Pick<Remotes, "ofSession">,
    conventions: Pick<GitConventions, "of">,
    names: BranchNames,
    outgoing: Pick<OutgoingCheck, "check">,
  ) {
    this.#conventions = conventions;
    this.#committer = new Committer(parts, new CheckpointHistory(storage), outgoing);
    this.#delivery = new CommitDelivery(storage, parts.git.checkpoints, gateways.queue("deliveries"), names, outgoing);
    this.#remotes = remotes;
    this.#devMode = config.devMode;
  }

  async create({ body }: rest.SessionCommitsCreateInput, call: SessionCall) {
    checkCommitMessage(body.message, "/message");
    if (body.omitPersonal && body.paths !== undefined) throw invalidField("/omitPersonal", "is not allowed with paths");
    const { session } = call;
    await session.scope.admit(call);
    reportStep("Committing");
    let receipt!: CommitReceipt;
    await session.betweenTurns(false, async () => {
      // A session can commit although its folder is gone.
      const folder = projectFolder(session.record) ?? (await this.#remoteOf(call).catch(() => null))?.location ?? null;
      receipt = await reportingGitErrors(async () => {
        const conventions = await this.#conventions.of(call.membership.tenantId, session, body);
        return this.#committer.commit(body, await this.#authorOf(call, folder), call, conventions);
      });
    });
    await session.log.whenPersisted();
    return { status: 200, body: receipt } as const;
  }

  /** @param base see `Destination` */
  async deliver({ body }: rest.SessionCommitsDeliverInput, call: SessionCall, base?: string) {
    if (body.expectedBase !== undefined && body.how !== "merge") throw invalidField("/expectedBase", "is only allowed for a merge");
    if (body.replaces !== undefined && (body.how ?? "branch") !== "branch") throw invalidField("/replaces", "is only allowed for a branch");
    const { session } = call;
    const { source, inPlaceFolder } = session.record;
    if (inPlaceFolder !== null) throw new GatewayError("INVALID_STATE", "The session works in your folder, so its work is already there.");
    const remote = await this.#remoteOf(call);
    if (source === null || remote === null) {
      throw new GatewayError("INVALID_STATE", "The session did not begin with a folder. Push its work, or download the patch.");
    }
    expectCloned(session);
    session.log.assertNotStalled();
    reportStep("Delivering to the folder");
    const folder = remote.location;
    const receipt = await reportingGitErrors(async () => {
      // Git works in the folder itself. To write files it runs filters, and that of Git LFS may log in.
      if ((body.how ?? "branch") !== "branch") await expectAccepted(remote, (key) => !/^(alias\.|hook\.|core\.hookspath$)/.test(key));
      const conventions = body.how === "apply" ? null : await this.#conventions.of(call.membership.tenantId, session, body);
      return this.#delivery.deliver(body, { folder, base, author: await this.#authorOf(call, folder), conventions }, call);
    });
    await session.log.whenPersisted();
    return { status: 200, body: receipt } as const;
  }

  /** Returns null unless the session began with a folder. @throws GatewayError if the tenant may no longer use it */
  async #remoteOf({ membership, session: { record } }: SessionCall): Promise<Remote | null> {
    if (record.source?.kind !== "folder") return null;
    return this.#remotes.ofSession(membership.tenantId, record);
  }

  #authorOf(call: SessionCall, folder: string | null): Promise<Author> {
    return authorOf(call, this.#devMode ? folder : null);
  }
}

/** @throws GatewayError INVALID_MESSAGE */
export function checkCommitMessage(message: string | undefined, field: string): void {
  if (message?.trim() === "" || message?.includes("\0")) throw invalidField(field, "must contain text, and no NUL character");
}

/** Returns the caller as the author of commits. @param ownFolder set in development mode, where the caller is the person whose folder it is */
export async function authorOf({ membership }: SessionCall, ownFolder: string | null): Promise<Author> {
  const address = (!membership.hasUnverifiedEmail && membership.email) || membership.userId;
  return (ownFolder === null ? null : await folderAuthor(ownFolder).catch(() => null)) ?? { name: address, email: address };
}
