import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { KEYS_FOR_BUCKET, type KeyRing } from "../../core/config/environment.ts";
import type { BucketConfig } from "../../core/config/objects.ts";
import { createLogger } from "../../core/observability/logger.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { S3Store } from "../../files/uploads/objects/s3-store.ts";
import { countMissingObjects, restoreContent, storeContent } from "../bucket/content/move-content.ts";
import { restoreKeyFiles, storeKeyFiles } from "../bucket/key-files/move-key-files.ts";
import { restoreMirrors, storeMirrors } from "../bucket/mirrors/folder-transfer.ts";
import { restoreSessionFolder, SEGMENTS, storeSessionFolder } from "../bucket/sessions/folder-transfer.ts";
import { DamagedFilesError } from "../bucket/sessions/segment-reader.ts";
import { announceSegment } from "../bucket/sessions/state-rows.ts";
import type { Query } from "../database/database.ts";
import { sessionIdsIn } from "../operators/session-ids.ts";

/** A session or mirror whose objects are missing or damaged. */
export interface DamagedPart {
  /** Absent for a mirror. */
  readonly sessionId?: string;
  readonly problem: string;
}

/** Number of sessions between two reports of progress. */
const REPORT_SESSIONS = 100;
const COPY_OBJECTS = "If they are at a former OBJECTS_URL, copy TENANT/objects/ from there.";

/** Copies all files of a cluster between a folder and the bucket, within the transaction of a command. */
export class BucketTransfer {
  readonly bucket: S3Store;
  readonly keys: KeyRing;

  constructor(bucket: BucketConfig, keys: KeyRing) {
    this.bucket = new S3Store({ bucket, logger: createLogger("silent") });
    this.keys = keys;
  }

  /**
   * Stores the files of the tenants and sessions that the database lists. No gateway may run. The folder stays unchanged.
   *
   * @param keys those with which the gateways will start
   */
  async store(
    query: Query,
    folder: string,
    report: (line: string) => void,
    keys = this.keys,
  ): Promise<{ tenants: number; sessions: number }> {
    // A command cannot know whether the gateways are in dev mode.
    if (keys.encryptionKeys.length === 0) throw new StorageError("failed", KEYS_FOR_BUCKET);
    const [places, tenants] = [{ query, bucket: this.bucket, layout: new Layout(folder) }, await sessionIdsIn(query)];
    const sessions = [...tenants.values()].flat().length;
    let stored = 0;
    await storeKeyFiles(query, folder, keys);
    for (const [tenantId, sessionIds] of tenants) {
      // Gateways remove the objects of an earlier attempt, and of replaced data.
      for await (const left of this.bucket.in(SEGMENTS).list(tenantId)) await announceSegment(query, tenantId, left);
      await storeContent(places, tenantId);
      const missing = await countMissingObjects(places, tenantId);
      if (missing > 0) report(`The bucket lacks uploaded files of the tenant ${tenantId} (${missing}). ${COPY_OBJECTS}`);
      await storeMirrors(places, tenantId);
      for (const sessionId of sessionIds) {
        await storeSessionFolder(places, tenantId, sessionId, report);
        if (++stored % REPORT_SESSIONS === 0) report(`Stored ${stored} of ${sessions} sessions.`);
      }
    }
    return { tenants: tenants.size, sessions };
  }

  /** Writes all files but the uploaded ones to a new folder, as a single gateway has them. Returns the parts that lack some. */
  async fetch(query: Query, folder: string): Promise<DamagedPart[]> {
    const places = { query, bucket: this.bucket, layout: new Layout(folder) };
    const damaged: DamagedPart[] = [];
    await this.fetchKeys(query, folder);
    for (const [tenantId, sessionIds] of await sessionIdsIn(query)) {
      await restoreContent(places, tenantId);
      for (const problem of await restoreMirrors(places, tenantId)) damaged.push({ problem });
      for (const sessionId of sessionIds) {
        await restoreSessionFolder(places, tenantId, sessionId).catch((error: unknown) => {
          if (!(error instanceof DamagedFilesError)) throw error;
          damaged.push({ sessionId, problem: `sessions/${sessionId} is incomplete. ${error.message}` });
        });
      }
    }
    return damaged;
  }

  fetchKeys(query: Query, folder: string): Promise<void> {
    return restoreKeyFiles(query, folder, this.keys);
  }
}
