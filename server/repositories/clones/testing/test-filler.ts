import { mkdir, mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import { vi } from "vitest";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { OUTSIDE } from "../../../sessions/git/git.ts";
import { sessionBase } from "../../../sessions/git/session-base.ts";
import type { SessionRecord } from "../../../sessions/session-record.ts";
import { sh } from "../../deliveries/testing/test-review.ts";
import type { Remote } from "../../remotes/remote.ts";
import { WorkspaceFiller } from "../workspace-filler.ts";
import { atGithub, recordOf, remoteOf } from "./clone-records.ts";

/** Clones a folder for sessions without a gateway. The mirror is a copy that is never refreshed, and its default branch is `trunk`. */
export async function startFiller(folder: string, given: { isMounted?: boolean; devMode?: boolean; remote?: Partial<Remote> } = {}) {
  const { isMounted = true, devMode = false, remote = {} } = given;
  const layout = new Layout(join(folder, "../data"));
  const mirrorOf = (record: SessionRecord) => sessionBase(layout, "acme", record)?.mirror ?? "";
  await mkdir(layout.mirrors("acme"), { recursive: true });
  for (const fields of [{}, atGithub("ready")]) await sh(folder, `cp -R .git '${mirrorOf(recordOf("any", fields))}'`);
  const use = async (_tenantId: string, record: SessionRecord, _given: object, work: (place: object) => Promise<unknown>) => {
    const workspace = layout.workspace(record.id);
    await mkdir(workspace, { recursive: true });
    const scratch = await mkdtemp(join(layout.session(record.id), "git-"));
    return work({ sandbox: { ...OUTSIDE, close: async () => undefined }, workspace, scratch, mirror: isMounted ? mirrorOf(record) : null });
  };
  const ofSession = vi.fn(async () => remoteOf(folder, remote));
  const filler = new WorkspaceFiller({
    storage: { layout, query: async () => [{ email: "ada@acme.example" }] },
    store: { read: async () => null },
    remotes: { ofSession },
    mirrors: {
      refresh: async (_remote: Remote, { onProgress }: { onProgress: (percent: number) => void }) => onProgress(55),
      defaultBranch: async () => "trunk",
    },
    gitAccess: { forSession: async () => ({ url: folder }) },
    sandboxes: { use, reuse: (tenantId: string, record: SessionRecord, work: never) => use(tenantId, record, {}, work) },
    devMode,
  } as never);
  const progress: number[] = [];
  const fill = (id: string, fields: Partial<SessionRecord> = {}) =>
    filler.fill("acme", recordOf(id, fields), new AbortController().signal, (percent) => progress.push(percent));
  return { fill, layout, workspace: (id: string) => layout.workspace(id), ofSession, progress };
}
