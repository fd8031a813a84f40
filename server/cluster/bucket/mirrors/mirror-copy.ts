import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { untilAborted } from "../../../../packages/async/timeout.ts";
import type { Logger } from "../../../core/observability/logger.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { replaceFile } from "../../../core/util/durable-files.ts";
import { readIfExists } from "../../../core/util/files.ts";
import { parsedRecord } from "../../../core/util/json.ts";
import { SerialQueue } from "../../../core/util/queues.ts";
import { downloadMirror } from "./folder-transfer.ts";
import {
  downloadPack,
  keysOf,
  LostPackError,
  movePacks,
  type PackBucket,
  packsIn,
  packsToCombine,
  removePack,
  type StoredPack,
  uploadObjects,
  withScratch,
} from "./mirror-packs.ts";
import { mergeRefs, type RefPair, readRefs, writeRefs } from "./mirror-refs.ts";
import { DAMAGED, type MirrorRows, type StoredMirror } from "./mirror-rows.ts";

export interface MirrorCopyOptions extends Omit<PackBucket, "signal"> {
  readonly name: string;
  readonly layout: Layout;
  readonly rows: MirrorRows;
  readonly logger: Logger;
}

/** The refs as of the last exchange. Each side's changes are relative to them. */
interface Exchange extends RefPair, Pick<StoredMirror, "id" | "version"> {}

interface Pulled {
  /** Null if the local mirror has to be stored whole. */
  readonly stored: StoredMirror | null;
  /** The refs to which local changes are relative. */
  readonly before: RefPair;
  /** ID of the damaged mirror that the local one replaces. Under a new ID, all other gateways store what only they have. */
  readonly damaged?: string;
}

const EXCHANGE_FILE = "stored.json";
const NO_REFS: RefPair = { local: {}, stored: {} };
/** Number of times that a write is tried while other gateways are first. */
const MAX_ATTEMPTS = 20;

/** A mirror on this gateway's disk. It has the stored packs, and those that it has fetched and not yet stored. */
export class MirrorCopy {
  readonly #options: MirrorCopyOptions;
  readonly #path: string;
  readonly #transfers = new SerialQueue();
  /** Settles when git has ended its fetch. Transfers do not wait for a server: meanwhile they only add packs. */
  #fetching: Promise<unknown> | null = null;
  /** Local packs whose objects are all in the stored mirror with this ID. */
  #covered = { id: "", names: new Set<string>() };

  constructor(options: MirrorCopyOptions) {
    this.#options = options;
    this.#path = options.layout.mirror(options.tenantId, options.name);
  }

  async restore(): Promise<void> {
    await this.#inTurn(() => this.#pull());
  }

  async store(): Promise<void> {
    const { rows, name } = this.#options;
    if (!existsSync(this.#path)) return;
    const { id, names } = this.#covered;
    if ((await packsIn(this.#path)).every((pack) => names.has(pack)) && (await rows.idOf(name)) === id) return;
    await this.#inTurn(() => this.#push());
  }

  /** See `MirrorFiles.update`. */
  async update(write: () => Promise<void>, signal: AbortSignal): Promise<void> {
    const { tenantId, name, logger } = this.#options;
    const warn = (error: unknown) => void (signal.aborted || logger.warn({ tenantId, name, error }, "transferring a mirror failed"));
    const fetched = Promise.withResolvers<void>();
    const begin = async () => {
      await this.#pull(signal).catch(warn);
      if (!signal.aborted) this.#fetching = fetched.promise;
    };
    try {
      await untilAborted(this.#inTurn(begin), signal);
      await write();
    } finally {
      this.#fetching = null;
      fetched.resolve();
    }
    await untilAborted(
      this.#inTurn(() => this.#push(signal)),
      signal,
    ).catch(warn);
  }

  remove(): Promise<void> {
    return this.#inTurn(async () => this.#removeObjects(await this.#options.rows.remove(this.#options.name)));
  }

  #inTurn<T>(transfer: () => Promise<T>): Promise<T> {
    return this.#transfers.run("", transfer);
  }

  /** Gives the mirror what is stored. @param repairs whether to skip the lost packs of a mirror that is marked as damaged */
  async #pull(signal?: AbortSignal, repairs = false): Promise<Pulled> {
    const { rows, name, layout } = this.#options;
    const [mirror, bucket] = [this.#path, { ...this.#options, signal }];
    const last = parsedRecord((await readIfExists(join(mirror, EXCHANGE_FILE))) ?? "") as Exchange | null;
    const stored = await rows.read(name, last === null ? undefined : { version: last.version, refs: last.stored });
    if (stored === null) return { stored, before: NO_REFS };
    // Git may be creating it.
    if (!existsSync(mirror)) await this.#fetching;
    const isQuiet = this.#fetching === null;
    const noteLoss = async (error: unknown) => {
      if (error instanceof LostPackError && repairs && stored.version === DAMAGED) return;
      if (error instanceof LostPackError) await rows.markDamaged(stored);
      throw error;
    };
    if (!existsSync(mirror)) await downloadMirror(bucket, stored, mirror, layout.incoming).catch(noteLoss);
    const present = await packsIn(mirror);
    for (const pack of stored.packs.filter((each) => !present.includes(each.name))) {
      await withScratch(layout.incoming, async (scratch) => {
        await downloadPack(bucket, pack, scratch);
        await movePacks([pack.name], scratch, mirror);
      }).catch(noteLoss);
    }
    if (stored.version === DAMAGED) return { stored: null, before: NO_REFS, damaged: stored.id };
    await this.#cover(stored, [], isQuiet);
    const before = last?.id === stored.id ? last : NO_REFS;
    if (last?.version === stored.version || !isQuiet) return { stored, before };
    const local = await readRefs(mirror);
    const merged = mergeRefs(before, { local, stored: stored.refs });
    await writeRefs(mirror, local, merged.local);
    // Omits the local changes that are not stored yet, so that they still count as changes.
    const unchanged = mergeRefs(merged, { local: merged.local, stored: stored.refs }).local;
    return { stored, before: await this.#keepExchange(stored, unchanged) };
  }

  async #push(signal?: AbortSignal): Promise<void> {
    for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      if (!existsSync(this.#path) || (await withScratch(this.#options.layout.incoming, (scratch) => this.#tryPush(scratch, signal))))
        return;
    }
    throw new GatewayError("OBJECTS_UNAVAILABLE", "The repository could not be stored. Retry later.");
  }

  /** Returns false if another gateway was first, or the stored mirror has just proved damaged. */
  async #tryPush(scratch: string, signal: AbortSignal | undefined): Promise<boolean> {
    const { rows, name } = this.#options;
    const [mirror, isQuiet] = [this.#path, this.#fetching === null];
    const pulled = await this.#pull(signal, true).catch((error: unknown) => {
      if (!(error instanceof LostPackError)) throw error;
    });
    if (pulled === undefined) return false;
    const { stored, before, damaged } = pulled;
    // The refs come first, so that the packs have their objects.
    const [local, present] = [await readRefs(mirror), await packsIn(mirror)];
    const refs = stored === null || isQuiet ? mergeRefs(before, { local, stored: stored?.refs ?? {} }).stored : stored.refs;
    const fetched = present.filter((pack) => stored === null || !this.#covered.names.has(pack));
    const combined = fetched.length === 0 ? [] : packsToCombine(stored?.packs ?? []);
    const kept = stored?.packs.filter((pack) => !combined.includes(pack)) ?? [];
    const added = await uploadObjects({ ...this.#options, signal }, { mirror, scratch }, [...fetched, ...namesOf(combined)], namesOf(kept));
    const isCurrent = stored !== null && added.length === 0 && isDeepStrictEqual(refs, stored.refs);
    const next = isCurrent ? stored : { id: stored?.id ?? randomUUID(), version: randomUUID(), refs, packs: [...kept, ...added] };
    const write = async () => {
      if (damaged !== undefined) await rows.remove(name, damaged);
      return rows.write(name, stored, next);
    };
    if (!isCurrent && (signal?.aborted || !(await write()))) {
      const used = new Set(keysOf(await rows.packs()));
      await this.#removeObjects(added.filter(({ pack }) => !used.has(pack.key)));
      signal?.throwIfAborted();
      return false;
    }
    await movePacks(await packsIn(scratch), scratch, mirror);
    await this.#cover(next, fetched, isQuiet);
    if (stored === null || (isQuiet && !(isCurrent && isDeepStrictEqual(local, before.local)))) await this.#keepExchange(next, local);
    return true;
  }

  /**
   * Notes that the objects of further packs are stored, and removes the packs that stored ones replace.
   *
   * @param isQuiet whether no git has written since the mirror got the stored packs. It could have combined them, and removed them in turn
   */
  async #cover({ id, packs }: StoredMirror, further: readonly string[], isQuiet: boolean): Promise<void> {
    const current = new Set(namesOf(packs));
    const names = new Set([...(this.#covered.id === id ? this.#covered.names : []), ...further, ...current]);
    if (isQuiet) for (const name of names.difference(current)) await removePack(this.#path, name);
    this.#covered = { id, names: isQuiet ? current : names };
  }

  async #keepExchange({ id, version, refs }: StoredMirror, local: RefPair["local"]): Promise<Exchange> {
    const exchange = { id, version, local, stored: refs };
    await replaceFile(join(this.#path, EXCHANGE_FILE), JSON.stringify(exchange));
    return exchange;
  }

  async #removeObjects(packs: readonly StoredPack[]): Promise<void> {
    for (const key of keysOf(packs)) await this.#options.objects.remove(this.#options.tenantId, key);
  }
}

function namesOf(packs: readonly StoredPack[]): string[] {
  return packs.map(({ name }) => name);
}
