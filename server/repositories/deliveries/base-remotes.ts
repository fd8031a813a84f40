import { projectFolder } from "../../files/workspace/project-folder.ts";
import type { BaseRemotes } from "../../sessions/changes/branch-bases.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { folderHooksPath } from "../folders/user-git.ts";
import type { Mirrors } from "../remotes/mirrors.ts";
import type { Remotes } from "../remotes/remotes.ts";

type FolderReader = (folder: string, record: SessionRecord, store: string, commit: string) => ReturnType<BaseRemotes["unpushed"]>;

/** Gives reviews access to the remotes of sessions. @param unpushedIn reads a folder; null if the gateway does not push from folders */
export function baseRemotes(
  remotes: Pick<Remotes, "ofSession">,
  mirrors: Pick<Mirrors, "refresh">,
  unpushedIn: FolderReader | null,
): BaseRemotes {
  // A review does not depend on the folder. `refresh` reports if it is gone.
  const folderOf = async (tenantId: string, record: SessionRecord) =>
    record.source?.kind === "folder" ? (await remotes.ofSession(tenantId, record).catch(() => null))?.location : undefined;
  return {
    async refresh(tenantId, record) {
      const remote = await remotes.ofSession(tenantId, record);
      if (remote !== null) await mirrors.refresh(remote, { maxAgeMs: 0 });
    },
    async hooksPath(tenantId, record) {
      const folder = projectFolder(record) ?? (await folderOf(tenantId, record));
      return folder === undefined ? null : folderHooksPath(folder).catch(() => null);
    },
    async unpushed(tenantId, record, store, commit) {
      if (unpushedIn === null) return null;
      const folder = await folderOf(tenantId, record);
      return folder === undefined ? null : unpushedIn(folder, record, store, commit);
    },
  };
}
