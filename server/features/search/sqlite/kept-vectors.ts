import { hash } from "node:crypto";
import { renameSync } from "node:fs";
import { toStorageError } from "../../../../packages/event-log/storage-error.ts";
import type { OpenDatabase } from "../../../core/storage/sqlite/database-pool.ts";
import { openSnapshot } from "../../../core/storage/sqlite/open-database.ts";
import { type Document, type StoredDocument, searchedText } from "../index/document.ts";
import { changeIndex, removeIndex } from "./index-file.ts";

/* Vectors cost money, so they outlast a rebuild: the table `kept_vectors` holds them until all texts have been added again. */

type Text = Pick<Document, "type" | "title" | "text">;

/** All formats so far have these columns. */
const EMBEDDED = "SELECT type, title, text, bits, bytes FROM signs JOIN vectors USING (id) JOIN documents USING (id)";

/** Replaces an index with an empty one that has its vectors, unless they are damaged. */
export async function discardIndex(path: string): Promise<void> {
  const next = `${path}.next`;
  removeIndex(next);
  try {
    const hasCopied = await copyVectors(path, next).catch((error: unknown) => {
      if (toStorageError(error).failure === "full") throw error;
      return false;
    });
    removeIndex(path, hasCopied ? ["-wal", "-shm"] : undefined);
    if (hasCopied) renameSync(next, path);
  } finally {
    removeIndex(next);
  }
}

/** Returns false if there is no index, or it has never had a model. */
async function copyVectors(from: string, to: string): Promise<boolean> {
  const old = openSnapshot(from);
  if (old === null) return false;
  try {
    const model = old.prepare("SELECT model FROM progress").pluck().get();
    if (model === "") return false;
    await changeIndex(to, (index) => {
      index.statement("UPDATE progress SET model = ?, embedded = -1").run(model);
      for (const row of old.prepare<[], Text & { bits: Buffer; bytes: Buffer }>(EMBEDDED).iterate()) {
        index.statement("INSERT OR IGNORE INTO kept_vectors VALUES (?, ?, ?)").run(textHash(row), row.bits, row.bytes);
      }
    });
    return true;
  } finally {
    old.close();
  }
}

/** Gives new documents the vectors that their texts had before a rebuild. */
export function restoreVectors(index: OpenDatabase, documents: readonly StoredDocument[]): void {
  if (index.statement("SELECT 1 FROM kept_vectors LIMIT 1").get() === undefined) return;
  for (const document of documents) {
    const params = [document.id, textHash(document)];
    index.statement("INSERT INTO signs SELECT ?, bits FROM kept_vectors WHERE hash = ?").run(params);
    index.statement("INSERT INTO vectors SELECT ?, bytes FROM kept_vectors WHERE hash = ?").run(params);
  }
}

/** Removes the vectors that were kept. Call it when the index is complete, or the model has changed. */
export function dropKeptVectors(index: OpenDatabase): void {
  index.statement("DELETE FROM kept_vectors").run();
}

function textHash({ type, title, text }: Text): Buffer {
  return hash("sha256", JSON.stringify([type, title, searchedText({ type, text })]), "buffer");
}
