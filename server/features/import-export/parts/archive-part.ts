import { randomUUID } from "node:crypto";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import type { Entry } from "#concordance-client";
import type { ExportExtent } from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { ArchiveExport } from "../archive/archive-export.ts";
import type { ItemOf, ListName } from "../archive/archive-format.ts";
import type { ArchiveImport } from "../archive/archive-import.ts";
import type { ThreadCall } from "../archive/archive-thread.ts";
import type { TransferRun } from "../transfer-services.ts";
import type { ImportInput } from "../transfer-store.ts";

export interface ExportContext extends TransferRun {
  readonly call: ThreadCall<ArchiveExport>;
  readonly what: ExportExtent;
  /** The sessions in the archive. */
  readonly sessionIds: readonly string[];
}

export interface ImportContext extends TransferRun, ImportInput {
  readonly call: ThreadCall<ArchiveImport>;
  /** Returns the author of an imported item, given the one in the archive. */
  readonly authorOf: (userId: string) => string;
  /** IDs of the archive's sessions that the tenant has now, or would have after a dry run, by their IDs in the archive. */
  readonly sessions: Map<string, string>;
  /** IDs under which the tenant has registered the locations of the archive's repositories, by their IDs in the archive. */
  readonly repositoryIds: Map<string, string>;
  /** Projects that a dry run would have added. */
  readonly projects: Set<string>;
  /** Entries that items refer to. */
  readonly knownEntries: string[];
}

/**
 * Checks an item, and changes nothing. Returns the function that adds it; null if the tenant has it.
 *
 * @throws TransferError or GatewayError if it is bad or forbidden
 */
export type Importer<Item> = (
  item: Item,
  about: { warn(message: string): void /** Whether an earlier attempt has begun to add it. */; wasBegun: boolean },
) => Promise<(() => Promise<unknown>) | null>;

/** A kind of items that an archive has in a list. */
export interface ArchivePart<Name extends ListName = ListName> {
  readonly name: Name;
  /** Returns the items in an order that an import preserves, and adds the entries that they refer to. */
  export(context: ExportContext): Promise<readonly ItemOf<Name>[]>;
  /** Identifies an item in its list. */
  keyOf(item: ItemOf<Name>): string;
  importer(context: ImportContext): Promise<Importer<ItemOf<Name>>>;
}

/** Reads the valid items of a list. The thread reports the others. */
export async function readList<Name extends ListName>({ call }: ImportContext, name: Name) {
  return (await call("list", name)) as { item: ItemOf<Name>; position: number }[];
}

/** Reads a namespace of the configuration, sorted by key. Does not start a store that has never had entries. */
export async function readEntries({ configStore, tenantId }: TransferRun, namespace: string): Promise<readonly Entry[]> {
  if (!(await configStore.mayHaveEntries())) return [];
  return (await (await configStore.tenant(tenantId)).contents(namespace)).entries;
}

/** Returns a function that extracts an entry to a file, and removes the file of the call before. */
export function extractor({
  call,
  folder,
}: ImportContext): (name: string, options: { hash?: string; maxBytes: number }) => Promise<string> {
  const path = join(folder, randomUUID());
  return async (name, options) => {
    await rm(path, { force: true });
    await call("extract", name, path, options);
    return path;
  };
}

export async function isInCatalogue({ catalogues, tenantId }: TransferRun, agentType: string): Promise<boolean> {
  try {
    (await catalogues.of(tenantId, agentType)).check(agentType);
    return true;
  } catch (error) {
    if (error instanceof GatewayError) return false;
    throw error;
  }
}

/** Returns the time of an `Instant`, whose pattern also matches days that do not exist; the current time for those. */
export function timeIn(instant: string, { now }: TransferRun): number {
  const time = Date.parse(instant);
  return time >= 0 && time <= now() ? time : now();
}
