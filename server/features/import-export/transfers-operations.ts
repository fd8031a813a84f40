import { createHash } from "node:crypto";
import { v7 as uuidv7 } from "uuid";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { Export, Import } from "../../../generated/gateway/types.ts";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { canonicalId } from "../../core/request/authorize.ts";
import type { Call } from "../../core/request/call.ts";
import { decodeCursor, encodeCursor } from "../../core/request/cursor.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { paginate } from "../../core/request/paging.ts";
import type { EntryDraft } from "../../core/storage/journal-entry.ts";
import { importReader, requesterOf, requireExporting, requireImporting } from "./transfer-access.ts";
import type { TransferServices } from "./transfer-services.ts";
import { addTransfer, type Direction, type ExportInput, type ImportInput, TransferStore, toTransfer } from "./transfer-store.ts";

type Options = Pick<TransferServices, "storage" | "uploads" | "catalogue" | "directory" | "now">;

/** The operations that exports and imports share. */
class TransfersOperations<View extends Export | Import> {
  protected readonly options: Options;
  readonly #direction: Direction;
  readonly #store: TransferStore;

  constructor(direction: Direction, options: Options) {
    this.#direction = direction;
    this.options = options;
    this.#store = new TransferStore(options.storage);
  }

  async list({ limit, cursor }: rest.ExportsListInput, { membership: { tenantId, userId } }: Call) {
    const [before] = cursor === undefined ? [Number.MAX_SAFE_INTEGER] : decodeCursor<[number]>(cursor, ["number"]);
    const rows = await this.#store.list(tenantId, userId, this.#direction, before, limit + 1);
    const { items, nextCursor } = paginate(rows, limit, ({ number }) => encodeCursor([number]));
    return { status: 200, body: { items: items.map((row) => toTransfer<View>(row)), nextCursor } } as const;
  }

  /** @throws GatewayError NOT_FOUND */
  protected async find(id: string, { membership: { tenantId, userId } }: Call) {
    const row = await this.#store.read(tenantId, userId, this.#direction, canonicalId(id));
    if (row === null) throw new GatewayError("NOT_FOUND", `The ${this.#direction} does not exist.`);
    const body = toTransfer<View>(row);
    return { status: 200, headers: { etag: etagOf(body) }, body } as const;
  }

  protected async problemsOf(id: string, { limit, cursor }: rest.ExportsListInput, call: Call) {
    const [offset] = cursor === undefined ? [0] : decodeCursor<[number]>(cursor, ["number"]);
    const { body } = await this.find(id, call);
    const problems = await this.#store.problems(call.membership.tenantId, body.id, offset, limit + 1);
    return { status: 200, body: paginate(problems, limit, () => encodeCursor([offset + limit])) } as const;
  }

  /** @throws GatewayError CONFLICT */
  protected async start(input: ExportInput | ImportInput, entryOf: (subject: string) => EntryDraft, call: Call) {
    const { storage, now } = this.options;
    const id = uuidv7();
    const path = `${this.#direction}s/${id}`;
    const body = toTransfer<View>({
      ...{ id, number: 0, state: "queued", input: JSON.stringify(input), progress: 0, created_at: now() },
      ...{ result: null, message: null, error: null, ended_at: null },
    });
    const answer = { status: 201, headers: { location: `/api/v1/${path}`, etag: etagOf(body) }, body } as const;
    const statements = [...addTransfer(this.#direction, id, input, entryOf(path)), ...call.keepAnswer(answer)];
    await storage.transact({ kind: "registry", tenantId: call.membership.tenantId }, statements).catch((error: unknown) => {
      if (!(error instanceof StorageError) || error.failure !== "condition") throw error;
      throw new GatewayError("CONFLICT", `You have ${LIMITS.openTransfers} exports and imports that have not ended. Wait, or cancel one.`);
    });
    return answer;
  }
}

/** `/api/v1/exports` */
export class ExportsOperations extends TransfersOperations<Export> implements rest.ExportsOperations<Call> {
  constructor(options: Options) {
    super("export", options);
  }

  async create({ body: { what, sessionId } }: rest.ExportsCreateInput, call: Call) {
    requireExporting(call.membership, what);
    if (what === "session" && sessionId === undefined) throw invalidField("/sessionId", 'is required if what is "session"');
    if (what !== "session" && sessionId !== undefined) throw invalidField("/sessionId", 'must be omitted unless what is "session"');
    const data = sessionId === undefined ? { what } : { what, sessionId: canonicalId(sessionId) };
    if (data.sessionId !== undefined) await this.options.directory.find(call.membership.tenantId, data.sessionId);
    const input = { ...data, by: requesterOf(call, Date.now()) };
    return this.start(input, (subject) => ({ type: "export.created", subject, data, before: null, after: data }), call);
  }

  read({ exportId }: rest.ExportsReadInput, call: Call) {
    return this.find(exportId, call);
  }

  problems({ exportId, ...page }: rest.ExportsProblemsInput, call: Call) {
    return this.problemsOf(exportId, page, call);
  }
}

/** `/api/v1/imports` */
export class ImportsOperations extends TransfersOperations<Import> implements rest.ImportsOperations<Call> {
  constructor(options: Options) {
    super("import", options);
  }

  async create({ body }: rest.ImportsCreateInput, call: Call) {
    const { uploads, catalogue } = this.options;
    const { tenantId } = call.membership;
    const { dryRun, copyExisting, agentType = catalogue.defaultType() } = body;
    if (body.agentType !== undefined) catalogue.check(agentType);
    const file = await uploads.find(tenantId, body.fileId, importReader(call.membership));
    if (file === null) throw new GatewayError("FILE_NOT_FOUND", "File not found. Upload it first.");
    requireImporting(call.membership, file);
    const data = { fileId: file.id, dryRun };
    const input = { ...data, fileName: file.name, copyExisting, agentType, by: requesterOf(call, Date.now()) };
    return this.start(input, (subject) => ({ type: "import.created", subject, data, before: null, after: data }), call);
  }

  read({ importId }: rest.ImportsReadInput, call: Call) {
    return this.find(importId, call);
  }

  problems({ importId, ...page }: rest.ImportsProblemsInput, call: Call) {
    return this.problemsOf(importId, page, call);
  }
}

function etagOf(view: Export | Import): string {
  return `"${createHash("sha256").update(JSON.stringify(view)).digest("base64url").slice(0, 22)}"`;
}
