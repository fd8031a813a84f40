import { LIMITS } from "../../generated/concordance/limits.ts";
import type {
  BatchApplyInput,
  KvDeleteInput,
  KvGetInput,
  KvListInput,
  KvSetInput,
  NamespacesListInput,
} from "../../generated/concordance/operations.ts";
import type { StoredEntry, StoredEntryPage } from "../../generated/concordance/stored-types.ts";
import type { BatchResult, DeleteResult, NamespacePage, Version } from "../../generated/concordance/types.ts";
import { ConcordanceError } from "../errors.ts";
import type { ConcordanceNode } from "../node/node.ts";
import { type Conditions, hasPreconditions, includesVersion, unmetCondition } from "./conditions.ts";
import type { Entries } from "./entries.ts";
import { invalidRequest } from "./validation-errors.ts";

/** An entry, and whether the client has this version already. */
export interface FoundEntry {
  readonly entry: StoredEntry;
  readonly isKnown: boolean;
}

type EntryAddress = Pick<KvGetInput, "namespace" | "key" | "forward">;

/**
 * Entries over REST, with the preconditions of RFC 9110. Each write is sent with the one version that it may replace, as `cas`, so that
 * the leader checks and writes atomically.
 */
export class ConditionalEntries {
  readonly #node: Pick<ConcordanceNode, "machine" | "nowForReaders">;
  readonly #entries: Entries;

  constructor(node: Pick<ConcordanceNode, "machine" | "nowForReaders">, entries: Entries) {
    this.#node = node;
    this.#entries = entries;
  }

  list(input: KvListInput): Promise<StoredEntryPage> {
    return this.#entries.list(input);
  }

  namespaces(input: NamespacesListInput): Promise<NamespacePage> {
    return this.#entries.namespaces(input);
  }

  /** @throws ConcordanceError PRECONDITION_FAILED, CAS_CONFLICT, and the errors of `Entries.get` */
  async get({ ifMatch, ifNoneMatch, cas, ...input }: KvGetInput): Promise<FoundEntry> {
    const entry = await this.#entries.get(input);
    const unmet = unmetCondition({ ifMatch, cas }, entry.version);
    if (unmet !== null) throw unmet;
    return { entry, isKnown: ifNoneMatch !== undefined && includesVersion(ifNoneMatch, entry.version, false) };
  }

  /** @throws ConcordanceError PRECONDITION_FAILED, INVALID_REQUEST, and the errors of `Entries.set` */
  set({ body, cas = body.cas, ifMatch, ifNoneMatch, ...place }: KvSetInput): Promise<StoredEntry> {
    if (body.cas !== undefined && body.cas !== cas) {
      return Promise.reject(invalidRequest([{ path: "/query/cas", message: "must be equal to cas in the body, or omitted" }]));
    }
    return this.#write(place, { ifMatch, ifNoneMatch, cas }, (condition) => this.#entries.set({ ...body, ...place, ...condition }));
  }

  /** @throws ConcordanceError PRECONDITION_FAILED, and the errors of `Entries.delete` */
  async delete({ actor, cas, ifMatch, ifNoneMatch, ...place }: KvDeleteInput): Promise<DeleteResult> {
    return this.#write(place, { ifMatch, ifNoneMatch, cas }, (condition) => this.#entries.delete({ actor, ...place, ...condition }));
  }

  /** @throws ConcordanceError PRECONDITION_FAILED, and the errors of `Entries.batch` */
  async batch({ body, forward, ifMatch }: BatchApplyInput): Promise<BatchResult> {
    if (ifMatch !== undefined) {
      throw new ConcordanceError("PRECONDITION_FAILED", "A batch has no ETag. Use the cas of its operations instead of If-Match.");
    }
    return this.#entries.batch({ ...body, forward });
  }

  /** Writes if the current version meets the conditions. @param write writes if the entry has the given version */
  #write<Result>(
    place: EntryAddress,
    conditions: Conditions,
    write: (condition: { readonly cas?: Version }) => Promise<Result>,
  ): Promise<Result> {
    const { cas } = conditions;
    if (hasPreconditions(conditions)) return this.#writeIfMet(place, conditions, write);
    return write(cas === undefined ? {} : { cas });
  }

  async #writeIfMet<Result>(
    place: EntryAddress,
    conditions: Conditions,
    write: (condition: { readonly cas?: Version }) => Promise<Result>,
  ): Promise<Result> {
    const deadline = performance.now() + LIMITS.proposalTimeout;
    // This node may be behind. The leader then rejects the version and returns the current one.
    let version = this.#node.machine.get(place.namespace, place.key, this.#node.nowForReaders)?.version ?? 0;
    if (unmetCondition(conditions, version) !== null) version = await this.#currentVersion(place);
    for (;;) {
      const unmet = unmetCondition(conditions, version);
      if (unmet !== null) throw unmet;
      if (performance.now() > deadline) throw new ConcordanceError("OVERLOADED", "The entry changes too often. This write had no effect.");
      try {
        return await write({ cas: version });
      } catch (error) {
        if (!(error instanceof ConcordanceError) || error.code !== "CAS_CONFLICT") throw error;
        version = error.data["currentVersion"] as Version;
      }
    }
  }

  /** Returns the version of an entry that includes all acknowledged writes; 0 if the entry does not exist. */
  async #currentVersion(place: EntryAddress): Promise<Version> {
    try {
      return (await this.#entries.get({ ...place, consistency: "linearizable" })).version;
    } catch (error) {
      if (error instanceof ConcordanceError && error.code === "NOT_FOUND") return 0;
      throw error;
    }
  }
}
