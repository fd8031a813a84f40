import { rmSync } from "node:fs";
import Database from "better-sqlite3";
import { sync } from "../../disk/data-folder.ts";
import { Verifier } from "./checksums.ts";
import { writeHead } from "./meta-table.ts";
import type { Row } from "./record-row.ts";
import { COPY_PRAGMAS, SCHEMA } from "./schema.ts";
import { FILES } from "./state-folder.ts";
import type { StateHead } from "./state-head.ts";

export const INSERT = "INSERT INTO records VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";

/**
 * Writes a state to a new file and syncs it. The bytes depend only on the content, so two nodes with equal state write identical
 * files. Replaces an existing file. Leaves no file after an error.
 *
 * @param rows in order
 * @throws {StateError} if the rows do not match the head
 */
export function writeCopy(path: string, head: StateHead, rows: Iterable<Row>): void {
  rmSync(path, { force: true });
  try {
    const copy = new Database(path);
    try {
      for (const pragma of COPY_PRAGMAS) copy.pragma(pragma);
      copy.exec("BEGIN");
      copy.exec(SCHEMA);
      const insert = copy.prepare<Row>(INSERT);
      const verifier = new Verifier(FILES.state);
      for (const row of rows) {
        verifier.verify(row);
        insert.run(...row);
      }
      verifier.finish(head);
      writeHead(copy, head);
      copy.exec("COMMIT");
    } finally {
      copy.close();
    }
    sync(path);
  } catch (error) {
    rmSync(path, { force: true });
    throw error;
  }
}
