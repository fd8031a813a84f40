import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { relative } from "node:path";
import { buffer } from "node:stream/consumers";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { UploadedFile } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { PRIVATE_AMONG } from "../../core/storage/session-visibility.ts";
import { DocumentReader } from "../../files/documents/document-reader.ts";
import { toUploadedFile } from "../../files/uploads/file-rows.ts";
import { isLostContent } from "../../files/uploads/objects/objects.ts";
import type { Uploads } from "../../files/uploads/uploads.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import type { StoreFiles } from "../../sessions/directory/store-files.ts";
import { AutomationStore } from "../automations/automation-store.ts";
import type { ConfigStore } from "../settings/config-store.ts";
import { settingsNamespace } from "../settings/namespaces.ts";
import { SkillStore } from "../skills/skill-store.ts";
import { ATTACHMENTS } from "./index/attachments.ts";
import { BLANK, type Document, ownerAudience, restrictedAudience } from "./index/document.ts";

export interface SourcesOptions extends Pick<ModuleContext, "storage" | "logger"> {
  readonly uploads: Pick<Uploads, "row" | "read" | "objects">;
  readonly store: Pick<ConfigStore, "tenant" | "mayHaveEntries">;
  readonly storeFiles: StoreFiles;
}

/** Loads the documents of everything except sessions and the journal, which the index thread reads by itself. */
export class Sources {
  readonly #options: SourcesOptions;

  constructor(options: SourcesOptions) {
    this.#options = options;
  }

  /**
   * Returns the current documents of a source; none if it was deleted.
   *
   * @throws GatewayError if the store that has them is unavailable
   */
  async load(tenantId: string, source: string): Promise<Document[]> {
    const [kind, id = "", hash = ""] = source.split("/");
    if (kind === ATTACHMENTS) return this.#attachment(tenantId, id, hash);
    if (kind === "files") return this.#file(tenantId, id);
    if (kind === "automations") return this.#automation(tenantId, id);
    // Asking an embedded store that was never used would start it.
    if (!(await this.#options.store.mayHaveEntries())) return [];
    return kind === "skills" ? this.#skills(tenantId) : this.#settings(tenantId);
  }

  async #file(tenantId: string, id: string): Promise<Document[]> {
    const row = await this.#options.uploads.row(tenantId, id);
    if (row === null || row.deleted_at !== null) return [];
    const file = toUploadedFile(row);
    const audience = row.is_private !== 0 ? ownerAudience(row.created_by) : await this.#audienceOf(tenantId, id, row.created_by);
    const [time, text] = [Date.parse(file.createdAt), await this.#textOf(tenantId, file)];
    return [{ ...BLANK, type: "file", subject: `files/${id}`, time, audience, userId: row.created_by, title: file.name, text }];
  }

  /** Returns the audience of a file that is neither an archive nor a draft. See `fileVisibleTo`. */
  async #audienceOf(tenantId: string, id: string, uploader: string): Promise<string> {
    const { storage } = this.#options;
    const registry = { kind: "registry", tenantId } as const;
    // @reads file_uses: the audience of a file is that of its sessions.
    const uses = await storage.query<{ id: string }>(registry, "SELECT session_id AS id FROM file_uses WHERE file_id = ?", [id]);
    if (uses.length === 0) return "file:read";
    const hidden = await storage.query<{ readers: string }>(registry, PRIVATE_AMONG, [JSON.stringify(uses.map((use) => use.id))]);
    if (hidden.length < uses.length) return "file:read";
    const readers = new Set([uploader, ...hidden.flatMap((session) => JSON.parse(session.readers) as string[])]);
    return restrictedAudience([...readers].map(ownerAudience));
  }

  /** Returns the first part of a file's text; empty if it has none. */
  async #textOf(tenantId: string, file: UploadedFile): Promise<string> {
    const { uploads, logger } = this.#options;
    if (file.size === 0 || file.mimeType.startsWith("image/")) return "";
    const read = (length: number) => buffer(uploads.read(tenantId, file, { first: 0, last: length - 1 }));
    try {
      const { text = "", problems = [] } =
        (await new DocumentReader(tenantId).extract({ size: file.size, read }, LIMITS.searchTextLength)) ?? {};
      if (problems.length > 0) logger.info({ tenantId, fileId: file.id, problems }, "the search index lacks content of a file");
      return text;
    } catch (error) {
      // An outage is waited for. A single file that cannot be read must not hold up the others.
      await uploads.objects.check();
      logger.warn({ tenantId, error }, "reading a file for the search index failed");
      return "";
    }
  }

  /** Returns a document of which only the text is used. See `addAttachment`. */
  async #attachment(tenantId: string, sessionId: string, hash: string): Promise<Document[]> {
    const { storage, storeFiles, logger } = this.#options;
    const only = [relative(storage.layout.session(sessionId), storage.layout.blob(sessionId, hash))];
    const read = () =>
      storage.files.sessions.read(tenantId, sessionId, (layout) => this.#keptFile(tenantId, sessionId, layout.blob(sessionId, hash)), only);
    try {
      // A prompt is committed before its files are stored.
      return (await read()) ?? (await storeFiles({ tenantId, sessionId }).then(read)) ?? [];
    } catch (error) {
      if (!isLostContent(error)) throw error;
      logger.warn({ tenantId, sessionId, error }, "reading a file for the search index failed");
      return [];
    }
  }

  /** Returns null if the file is missing. */
  async #keptFile(tenantId: string, sessionId: string, path: string): Promise<Document[] | null> {
    const { logger } = this.#options;
    const size = (await stat(path).catch(nullIfMissing))?.size;
    if (size === undefined) return null;
    if (size === 0) return [];
    const read = (length: number) => buffer(createReadStream(path, { end: length - 1 }));
    try {
      const { text = "" } = (await new DocumentReader(tenantId).extract({ size, read }, LIMITS.searchTextLength)) ?? {};
      return [{ ...BLANK, type: "message", subject: "", time: 0, audience: "", text }];
    } catch (error) {
      logger.warn({ tenantId, sessionId, error }, "reading a file for the search index failed");
      return [];
    }
  }

  async #automation(tenantId: string, id: string): Promise<Document[]> {
    const automation = await new AutomationStore(this.#options.storage).read(tenantId, id);
    if (automation === null) return [];
    const { name, definition, createdBy: userId, updatedAt: time } = automation;
    const { agentType = null, projectId = null, prompt = "", steps = [] } = definition;
    const text = [prompt, ...steps.map((step) => ("prompt" in step ? step.prompt : "question" in step ? step.question : ""))].join("\n");
    const subject = `automations/${id}`;
    return [{ ...BLANK, type: "automation", subject, time, audience: "automation:read", agentType, projectId, userId, title: name, text }];
  }

  async #skills(tenantId: string): Promise<Document[]> {
    const skills = await new SkillStore(await this.#options.store.tenant(tenantId), tenantId).all();
    return skills.map(({ id, name, description, createdBy, updatedAt }) => ({
      ...BLANK,
      type: "skill",
      subject: `skills/${id}`,
      time: Date.parse(updatedAt),
      audience: "skill:read",
      userId: createdBy,
      title: name,
      text: description,
    }));
  }

  async #settings(tenantId: string): Promise<Document[]> {
    const { entries } = await (await this.#options.store.tenant(tenantId)).contents(settingsNamespace(tenantId));
    return entries.map(({ key, updatedAt }) => ({
      ...BLANK,
      type: "setting",
      subject: `settings/${key}`,
      time: updatedAt,
      audience: "config:read",
      title: key,
    }));
  }
}
