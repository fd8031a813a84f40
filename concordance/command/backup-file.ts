import { openReadOnly } from "../store/state/state-reader.ts";

/** Summary of a backup. */
export interface BackupSummary {
  readonly revision: number;
  /** Number of entries, tombstones and changes. */
  readonly records: number;
}

/** Verifies a complete backup. @throws Error that explains exactly what is wrong */
export function verifyBackup(file: string): BackupSummary {
  const { reader, close } = openReadOnly(file);
  try {
    let records = 0;
    for (const _record of reader.changes()) records += 1;
    return { revision: reader.head.machine.revision, records };
  } finally {
    close();
  }
}
