import type { RestoreFileReceived, RestoringHandlers, RewindSessionReceived } from "../../../generated/gateway/handlers.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { noResponse, type ResponseFor } from "../../core/storage/stored-response.ts";
import { modeField } from "../../files/workspace/file-mode.ts";
import { contentMissing, type FilesService } from "../../files/workspace/files-service.ts";
import { PrivatePaths } from "../../files/workspace/versions/private-paths.ts";
import type { RestoreTarget } from "../../files/workspace/versions/staged-restore.ts";
import { findObstacles } from "../../files/workspace/versions/staged-restore.ts";
import type { PathPermissions } from "../../files/workspace/versions/write-version.ts";
import { statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import { normalizePath } from "../../files/workspace/workspace-path.ts";
import { upToDateQuery } from "../history/history.ts";
import type { SessionCall } from "../session-call.ts";
import { workspaceOf } from "../session-record.ts";
import type { SessionServices } from "../session-services.ts";
import { persisted } from "./persisted.ts";
import { formerPermissions } from "./rewind-queries.ts";
import type { RewindService } from "./rewind-service.ts";

export interface RestoreServiceOptions extends Pick<SessionServices, "storage" | "logger"> {
  files: FilesService;
  rewinds: RewindService;
}

/** Restores earlier versions of files, and rewinds turns. */
export class RestoreService implements RestoringHandlers<SessionCall> {
  readonly #options: RestoreServiceOptions;

  constructor(options: RestoreServiceOptions) {
    this.#options = options;
  }

  async restoreFile({ type, sessionId, path, iteration }: RestoreFileReceived, call: SessionCall) {
    await this.restoreVersion(path, iteration, call);
    return { messageType: type, sessionId };
  }

  /** @param responseFor returns the response to store with the change, by the ID of the turn; null if the request has no key */
  async rewindSession(message: RewindSessionReceived, call: SessionCall, responseFor: ResponseFor<string> = noResponse) {
    const { type, sessionId, turnId } = message;
    await this.#options.rewinds.rewind(message, call, responseFor);
    return { messageType: type, sessionId, turnId };
  }

  /**
   * Restores a version of a file, and returns the number of the new version.
   *
   * @param responseFor returns the response to store with the change, by this number; null if the request has no key
   * @throws GatewayError FILE_NOT_FOUND, ITERATION_NOT_FOUND, FILE_TOO_LARGE, PATH_OUTSIDE_WORKSPACE, TURN_IN_PROGRESS,
   * SESSION_ARCHIVED, CONFLICT
   */
  async restoreVersion(
    given: string,
    iteration: number,
    call: SessionCall,
    responseFor: ResponseFor<number> = noResponse,
  ): Promise<number> {
    const { session, membership } = call;
    await session.scope.admit(call);
    const path = normalizePath(given);
    let newest = iteration;
    await persisted(session, (onRecorded) =>
      session.betweenTurns(false, async () => {
        const versions = await this.#options.files.iterations(session, path);
        const version = versions.find((one) => one.iteration === iteration);
        if (version === undefined) throw new GatewayError("ITERATION_NOT_FOUND", `The file has no iteration ${iteration}.`);
        const { storage } = this.#options;
        const workspace = workspaceOf(storage.layout, session.record);
        const obstacles = await findObstacles(workspace, path, new Set());
        if (obstacles === null) throw new GatewayError("CONFLICT", "Another file is in the way of this one. Move or delete it first.");
        const mode = await this.#options.files.modeOf(session, path, iteration);
        newest = versions.at(-1)?.iteration ?? iteration;
        const target: RestoreTarget = { path, size: version.size, hash: version.hash, ...modeField(mode), obstacles };
        await session.workspace.restoreFiles(
          [target],
          { afterSeq: session.log.lastSeq, forgetsAgent: false, permissions: await this.#permissionsOfMissing(call, path) },
          async (files, left) => {
            if (left.length > 0) {
              if (version.size <= LIMITS.iterationBytes) throw contentMissing(iteration);
              throw new GatewayError("FILE_TOO_LARGE", `The content is not stored: with ${version.size} bytes, it is too large.`);
            }
            session.append(files.map((file) => ({ type: "file_restored" as const, ...file, userId: membership.userId })));
            newest = files[0]?.iteration ?? newest;
            session.log.storeResponseToChange(responseFor(newest));
            await onRecorded();
          },
          this.#loggerOf(call),
        );
      }),
    );
    return newest;
  }

  /** Returns the private permissions that a file and its folders had. Those that exist keep theirs. */
  async #permissionsOfMissing({ session: { record } }: SessionCall, path: string): Promise<PathPermissions> {
    const { storage } = this.#options;
    const last = await PrivatePaths.read(storage.layout, record.id);
    const permissions: [string, number][] = [];
    for (const [at, bits] of new Map([...last.all, ...(await formerPermissions(await upToDateQuery(storage, record.id), 0))])) {
      if (at !== path && !(at.endsWith("/") && path.startsWith(at))) continue;
      if ((await statWorkspaceEntry(workspaceOf(storage.layout, record), normalizePath(at))) === null) permissions.push([at, bits]);
    }
    return permissions;
  }

  #loggerOf({ session, membership }: SessionCall): Logger {
    return this.#options.logger.child({ tenantId: membership.tenantId, sessionId: session.record.id });
  }
}
