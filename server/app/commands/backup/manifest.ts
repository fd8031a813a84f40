import { MIGRATIONS } from "../../../features/migrations.ts";
import { CommandFailure } from "../command-failure.ts";

/*
 * A backup is a tar archive, compressed by gzip. Its entries, in this order:
 *
 *   format.json     a `Format`
 *   data/…          the data folder, each folder before its content
 *   manifest.json   a `Manifest`
 *   checksum        SHA-256 of the headers and contents of all entries before it
 */

export const ENTRIES = { format: "format.json", data: "data/", manifest: "manifest.json", checksum: "checksum" } as const;

export interface Format {
  readonly format: string;
  readonly version: number;
}

export const FORMAT: Format = { format: "diminuendo-backup", version: 1 };

/** Data that a gateway can keep outside of its folder. */
export const OUTSIDE_PARTS = ["objects", "configuration"] as const;
export type OutsidePart = (typeof OUTSIDE_PARTS)[number];

export type DatabaseKind = keyof typeof MIGRATIONS;

/** Describes a backup. Paths are relative to the data folder. */
export interface Manifest {
  /** Time at which the backup began, in ISO 8601. */
  readonly createdAt: string;
  /** Version of the program that wrote it. */
  readonly gatewayVersion: string;
  /** Highest version of each kind of database. */
  readonly schemas: Partial<Record<DatabaseKind, number>>;
  readonly tenants: number;
  readonly sessions: number;
  readonly includesKeys: boolean;
  /** Keys that are not in the archive, each with the SHA-256 of its file; null for a folder or a variable. */
  readonly omittedKeys: Readonly<Record<string, string | null>>;
  readonly without: readonly OutsidePart[];
  /** Data that was damaged or could not be read, as sentences. */
  readonly problems: readonly string[];
}

/** @throws CommandFailure if a database is newer than this program */
export function checkSchemas(schemas: Manifest["schemas"], remedy: string): void {
  for (const [kind, version] of Object.entries(schemas)) {
    const supported = MIGRATIONS[kind as DatabaseKind]?.length ?? 0;
    if (version > supported) {
      throw new CommandFailure(`A ${kind} database has version ${version}, but this program supports only ${supported}. ${remedy}`);
    }
  }
}
