import { writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import * as validators from "../../../../generated/gateway/archive-validators.js";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { ArchivedSession, DurableEvent } from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { isHash } from "../../../core/storage/data-folder/content-hash.ts";
import { eachLine } from "../../../core/util/file-pieces.ts";
import { modeField } from "../../../files/workspace/file-mode.ts";
import { BaselinePack } from "../../../files/workspace/versions/baseline-pack.ts";
import { PrivatePaths } from "../../../files/workspace/versions/private-paths.ts";
import type { PathPermissions } from "../../../files/workspace/versions/write-version.ts";
import { normalizePath } from "../../../files/workspace/workspace-path.ts";
import { addLoggedEvent, chosenValues, NO_CHOICES } from "../../../sessions/agent/settings/chosen-settings.ts";
import { modeChoices } from "../../../sessions/approvers.ts";
import { STORED_LFS_CONTENT } from "../../../sessions/git/checkpoint-store.ts";
import { newRecord, type SessionRecord } from "../../../sessions/session-record.ts";
import { SYSTEM_USER } from "../../../sessions/state/session-state.ts";
import type { Location } from "../tally.ts";
import { TransferError } from "../transfer-error.ts";
import { pathDefect, sessionEntries, waitingPack } from "./archive-format.ts";
import { checkedJson } from "./checked-json.ts";
import { GIT_CONFIG_BYTES, harmlessConfig, isGitConfig, isGitSetting } from "./git-settings.ts";
import type { ListedEntries } from "./listed-entries.ts";
import { type AppendEvent, buildLog } from "./session-builder.ts";
import { sourceAtRest } from "./session-export.ts";
import { type ImportContext, LAST_TIME, type ReadSession, type SessionSource } from "./session-source.ts";

const SESSION_FOLDER = /^sessions\/([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\//;

/** Counts the sessions of a gateway's archive, and reads those that no other thread takes. @throws TransferError if there are too many */
export async function archivedSessions(entries: ListedEntries, context: ImportContext): Promise<{ count: number; source: SessionSource }> {
  const bySession = Map.groupBy(entries.all, ({ name }) => SESSION_FOLDER.exec(name)?.[1] ?? "");
  bySession.delete("");
  const { archiveItems } = context.limits;
  if (bySession.size > archiveItems) throw new TransferError(`The archive has ${bySession.size} sessions. The maximum is ${archiveItems}.`);
  await context.ids.lookUp([...bySession.keys()]);
  const sessions = [...bySession].map(([originalId, own]) => ({ originalId, names: own.map(({ name }) => name) }));
  for (const { names } of sessions) entries.skip(names);
  async function* read(): SessionSource {
    for (;;) {
      const index = Atomics.add(context.next, 0, 1);
      const taken = sessions[index];
      if (taken === undefined) return;
      yield { session: await new SessionImport(taken.originalId, entries, context).run(taken.names), fraction: index / sessions.length };
    }
  }
  return { count: sessions.length, source: read() };
}

/** Builds the folder of one session. A bad description or log costs the session, a bad file only itself. */
class SessionImport {
  readonly #originalId: string;
  readonly #names: ReturnType<typeof sessionEntries>;
  readonly #entries: ListedEntries;
  readonly #context: ImportContext;
  /** Position that is being read. */
  #at: Location;

  constructor(originalId: string, entries: ListedEntries, context: ImportContext) {
    this.#originalId = originalId;
    this.#names = sessionEntries(originalId);
    this.#entries = entries;
    this.#context = context;
    this.#at = { entry: this.#names.session };
  }

  /** Returns null if the session is left out. */
  async run(names: readonly string[]): Promise<ReadSession | null> {
    const { ids, staging, tenantId, tally } = this.#context;
    const originalId = this.#originalId;
    const { id, exists } = await ids.choose(originalId, originalId);
    if (exists) return { originalId, id, record: null };
    try {
      const described = checkedJson<ArchivedSession>(await this.#entries.text(this.#names.session), validators.ArchivedSession);
      const draft = { staging, tenantId, originalId, record: this.#recordOf(id, described) };
      const record = await buildLog(draft, (append) => this.#readLog(append));
      await this.#extractFiles(id, described, names);
      ids.take(id);
      return { originalId, id, record, checkpoints: described.checkpoints, repository: described.repository };
    } catch (error) {
      if (!(error instanceof TransferError)) throw error;
      tally.fail("sessions", this.#at, `${error.message} The session is left out.`);
      for (const entry of names) {
        const defect = entry === this.#at.entry ? null : this.#entries.defectOf(entry);
        if (defect !== null) tally.error({ entry }, defect);
      }
      return null;
    }
  }

  get #privatePaths(): PathPermissions {
    const groups = this.#entries.find(this.#names.session)?.privatePaths ?? [];
    return groups.flatMap(({ paths, permissions }) => paths.map((path) => [path, permissions] as const));
  }

  #recordOf(id: string, described: ArchivedSession): SessionRecord {
    const { name, agentType, projectId, metadata, archived, cwd = null, createdBy, emptyFolders, baseline } = described;
    if (described.id.toLowerCase() !== this.#originalId) throw new TransferError("The ID does not match the name of the entry.");
    for (const path of emptyFolders) checkPath(this.#names.workspace + path);
    for (const { path } of described.links ?? []) checkPath(this.#names.workspace + path);
    if ((described.links?.length ?? 0) > this.#context.limits.archiveEntries) throw new TransferError("The workspace has too many links.");
    for (const { path } of baseline) checkRecordedPath(path);
    for (const [path] of this.#privatePaths) checkRecordedPath(path);
    const stored = this.#entries.find(this.#names.baseline)?.size ?? 0;
    if (baseline.some(({ offset, size }) => offset !== null && (offset + size > stored || size > LIMITS.iterationBytes))) {
      throw new TransferError("A version lies outside of the entry baseline, or is too large.");
    }
    const [createdAt, updatedAt] = [Date.parse(described.createdAt), Date.parse(described.updatedAt)];
    if (!(createdAt <= LAST_TIME && updatedAt <= LAST_TIME)) throw new TransferError("A time is not a valid date.");
    const visibility = described.visibility ?? (this.#context.keepsAuthors ? "tenant" : this.#context.visibility);
    const session = {
      ...{ name, agentType, metadata, cwd, projectId: projectId?.toLowerCase() ?? null },
      instructions: described.instructions ?? null,
      restrictions: described.restrictions ?? null,
      source: described.source === undefined ? null : sourceAtRest(described.source),
      createdBy: this.#context.keepsAuthors ? createdBy : this.#context.userId,
      visibility: this.#context.chosenVisibility === "private" ? ("private" as const) : visibility,
      members: this.#context.keepsAuthors ? (described.members ?? []) : [],
      excludesCreator: this.#context.keepsAuthors && visibility === "private" && described.excludesCreator === true,
    };
    return { ...newRecord(id, session, createdAt), archived, updatedAt };
  }

  async #readLog(append: AppendEvent): Promise<void> {
    const { keepsAuthors, keepsModes, userId, tally } = this.#context;
    const entry = this.#names.events;
    let [seq, line, lastTs] = [0, 0, 0];
    let choices = NO_CHOICES;
    this.#at = { entry };
    try {
      await eachLine(this.#entries.read(entry), LIMITS.eventsPageBytes, (text, position) => {
        line = position;
        const event = checkedJson<DurableEvent>(text, validators.DurableEvent);
        if (event.seq !== ++seq) throw new TransferError(`The event has the number ${event.seq} instead of ${seq}.`);
        if (event.ts > LAST_TIME) throw new TransferError("The time of the event is not a valid date.");
        // Forks and restores write to these paths.
        if (event.type === "file_changed" || event.type === "file_restored" || event.type === "file_saved") checkRecordedPath(event.path);
        if (event.type === "session_rewound" && event.afterSeq >= seq) throw new TransferError("The event rewinds to a later one.");
        append(keepsAuthors || !("userId" in event) || event.userId === SYSTEM_USER ? event : { ...event, userId }, event.ts);
        if (!keepsModes) choices = addLoggedEvent(choices, event);
        lastTs = event.ts;
        line = 0;
      });
    } finally {
      if (line > 0) this.#at = { entry, position: line };
    }
    if (modeChoices(chosenValues(choices)).length === 0) return;
    append({ type: "settings.updated", modes: null, options: [], userId, isReset: true }, lastTs);
    tally.warn({ entry }, "The settings of the agent were reset, because you may not choose the mode.");
  }

  async #extractFiles(
    id: string,
    { emptyFolders, baseline, links = [], checkpoints }: ArchivedSession,
    names: readonly string[],
  ): Promise<void> {
    const { staging, tally } = this.#context;
    const attempt = async (entry: string, run: () => Promise<unknown>) => {
      try {
        await run();
      } catch (error) {
        if (!(error instanceof TransferError)) throw error;
        tally.error({ entry }, error.message);
      }
    };
    const { workspace } = this.#names;
    for (const name of names) await attempt(name, () => this.#extract(id, name, checkpoints !== undefined));
    if (checkpoints !== undefined && !names.includes(this.#names.checkpoints)) {
      tally.error({ entry: this.#names.checkpoints }, "The entry is missing from the archive.");
    }
    // Git requires this folder, which is empty if all refs are packed.
    for (const path of [...emptyFolders, ...(names.includes(`${workspace}.git/HEAD`) ? [".git/refs"] : [])]) {
      await attempt(this.#names.workspace + path, async () => this.#entries.makeFolder(join(staging.workspace(id), path)));
    }
    // Create all files and folders before the first symlink, so that no path leads through one.
    const placed: typeof links = [];
    for (const link of links) {
      await attempt(workspace + link.path, async () => {
        if (/(^|\/)\.git(\/|$)/i.test(link.path)) throw new TransferError("Links in the folder of a repository are not imported.");
        this.#entries.makeFolder(dirname(join(staging.workspace(id), link.path)));
        placed.push(link);
      });
    }
    for (const { path, target } of placed) {
      await attempt(workspace + path, async () => this.#entries.makeLink(join(staging.workspace(id), path), target));
    }
    // The permissions are set when git has written its files.
    const stored = PrivatePaths.empty(staging, id);
    stored.update(this.#privatePaths);
    await stored.save();
    if (baseline.length === 0) return;
    await new BaselinePack(staging, id).writeIndex(
      baseline.map(({ path, iteration, size, hash, mode, deleted, offset }) => [
        path,
        { iteration, size, hash, ...modeField(mode), deleted, offset, stamp: null },
      ]),
    );
  }

  async #extract(id: string, name: string, hasPack: boolean): Promise<void> {
    const { staging } = this.#context;
    const { session, events, baseline, versions, lfs, workspace } = this.#names;
    if (name === session || name === events) return;
    checkPath(name);
    if (name.startsWith(workspace)) return this.#extractWorkspaceFile(id, name, name.slice(workspace.length));
    if (hasPack && name === this.#names.checkpoints) return this.#entries.extract(name, waitingPack(staging, id));
    if (name === baseline) return this.#entries.extract(name, join(staging.baseline(id), "content"));
    const hash = name.slice(name.lastIndexOf("/") + 1);
    if (isHash(hash) && name === versions + hash) return this.#entries.extract(name, staging.blob(id, hash), hash);
    if (!(isHash(hash) && hasPack && name === lfs + hash)) throw new TransferError("A session has no entry with this name.");
    return this.#entries.extract(name, join(staging.checkpoints(id), STORED_LFS_CONTENT, hash), hash);
  }

  async #extractWorkspaceFile(id: string, entry: string, path: string): Promise<void> {
    const { staging, tally } = this.#context;
    const target = join(staging.workspace(id), path);
    if (!isGitSetting(path)) return this.#entries.extract(entry, target);
    if (path.endsWith(".sample")) return;
    const text = isGitConfig(path) && (this.#entries.find(entry)?.size ?? 0) <= GIT_CONFIG_BYTES ? await this.#entries.text(entry) : null;
    if (text === null) return tally.warn({ entry }, "Settings and hooks of git are not imported.");
    const config = harmlessConfig(text);
    await this.#entries.extract(entry, target);
    await writeFile(target, config.text);
    if (!config.isComplete) tally.warn({ entry }, "Of the settings of git, only the author, remotes and branches are imported.");
  }
}

function checkPath(path: string): void {
  const defect = pathDefect(path);
  if (defect !== null) throw new TransferError(defect);
}

/** Checks a path that a log or baseline records. Agents can create files whose names an archive cannot hold, so it may be one of those. */
function checkRecordedPath(path: string): void {
  try {
    if (normalizePath(path) !== "") return;
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error;
  }
  throw new TransferError("The path of a file leads out of the workspace.");
}
