import { serializeSessionUpdated } from "../../generated/gateway/serializers.ts";
import { textFrame } from "../../packages/event-log/text-frame.ts";
import type { Storage } from "../core/storage/storage.ts";
import type { LaunchSettings } from "./agent/launch-settings.ts";
import type { SessionDirectory } from "./directory/session-directory.ts";
import type { Checkpoints } from "./git/checkpoints.ts";
import type { GitSandboxes } from "./git/git-sandboxes.ts";
import { audienceOf, type Broadcaster } from "./log/broadcaster.ts";
import { SetupFiles } from "./reduction/setup-files.ts";
import type { SessionRuntime } from "./runtime/session-runtime.ts";
import { type GitFields, toSession } from "./session-record.ts";
import { setSessionFields } from "./session-store.ts";

/** Services for the repositories of sessions. */
export interface SessionGit {
  readonly sandboxes: GitSandboxes;
  readonly checkpoints: Checkpoints;
  /** Repeats the set-up command if its results were removed. Call it before programs of the workspace run without the agent. */
  rebuild(session: SessionRuntime): Promise<void>;
  /**
   * Stores fields of a session, and announces them to the tenant. The progress of a clone is only announced. Does not change the version
   * of the session, which counts the changes of users.
   */
  setFields(tenantId: string, sessionId: string, fields: GitFields): Promise<void>;
}

export function rebuilder({ layout }: Storage, launchSettings: LaunchSettings): SessionGit["rebuild"] {
  return async (session) => {
    const { tenantId, id } = session.log;
    if (!(await new SetupFiles(layout, id).isDue())) return;
    const place = { workspace: layout.workspace(id), filesPlaced: (folder: string) => session.workspace.filesPlaced(folder) };
    await launchSettings.collect({ ...place, tenantId, session: session.record, signal: new AbortController().signal, isTerminal: true });
  };
}

export function gitFieldSetter(storage: Storage, directory: SessionDirectory, broadcaster: Broadcaster): SessionGit["setFields"] {
  return async (tenantId, sessionId, fields) => {
    const { record } = await directory.find(tenantId, sessionId);
    Object.assign(record, fields);
    if (fields.source?.progress === undefined) {
      await storage.transact({ kind: "registry", tenantId }, [setSessionFields(sessionId, fields)]);
    }
    await broadcaster.announceEverywhere(textFrame(serializeSessionUpdated({ session: toSession(record) })), audienceOf(tenantId, record));
  };
}
