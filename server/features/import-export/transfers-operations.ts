import { v7 as uuidv7 } from "uuid";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { Export, Import } from "../../../generated/gateway/types.ts";
import { isConditionFailure } from "../../../packages/event-log/storage-error.ts";
import type { Call } from "../../core/request/call.ts";
import { hashVersion } from "../../core/request/etag.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { listed, type PageRequest, pageByOffset, pageNewestFirst } from "../../core/request/paging.ts";
import { created, found, versioned } from "../../core/request/resource.ts";
import type { EntryDraft } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { hideArchive } from "../../files/uploads/file-privacy.ts";
import { importReader, requesterOf, requireExporting, requireImporting } from "./transfer-access.ts";
import type { TransferServices } from "./transfer-services.ts";
import { addTransfer, type Direction, type ExportInput, type ImportInput, TransferStore, toTransfer } from "./transfer-store.ts";

type Options = Pick<TransferServices, "storage" | "uploads" | "catalogues" | "directory" | "now">;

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

  async list(request: rest.ExportsListInput, { membership: { tenantId, userId } }: Call) {
    const page = await pageNewestFirst(request, (before, limit) => this.#store.list(tenantId, userId, this.#direction, before, limit));
    return listed(page, toTransfer<View>);
  }

  /** @throws GatewayError NOT_FOUND */
  protected async find(id: string, { membership: { tenantId, userId } }: Call) {
    const body = toTransfer<View>(found(await this.#store.read(tenantId, userId, this.#direction, id), this.#direction));
    return versioned(hashVersion(body), body);
  }

  protected async problemsOf(id: string, page: PageRequest, call: Call) {
    await this.find(id, call);
    const { tenantId } = call.membership;
    return { status: 200, body: await pageByOffset(page, (offset, limit) => this.#store.problems(tenantId, id, offset, limit)) } as const;
  }

  /** @throws GatewayError CONFLICT */
  protected async start(input: ExportInput | ImportInput, entryOf: (subject: string) => EntryDraft, call: Call, also: Statement[] = []) {
    const { storage, now } = this.options;
    const id = uuidv7();
    const path = `${this.#direction}s/${id}`;
    const body = toTransfer<View>({
      ...{ id, number: 0, state: "queued", input: JSON.stringify(input), progress: 0, created_at: now() },
      ...{ result: null, message: null, error: null, ended_at: null },
    });
    const answer = created(path, hashVersion(body), body);
    const statements = [...addTransfer(this.#direction, id, input, entryOf(path)), ...also, ...call.storeResponse(answer)];
    await storage.transact({ kind: "registry", tenantId: call.membership.tenantId }, statements).catch((error: unknown) => {
      if (!isConditionFailure(error)) throw error;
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
    const data = sessionId === undefined ? { what } : { what, sessionId };
    if (data.sessionId !== undefined) await this.options.directory.findFor(call.membership, data.sessionId);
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
    const { uploads } = this.options;
    const { tenantId } = call.membership;
    const catalogue = await this.options.catalogues.of(tenantId);
    const { dryRun, copyExisting, agentType = catalogue.defaultType() } = body;
    if (body.agentType !== undefined) catalogue.check(agentType);
    const file = await uploads.find(tenantId, body.fileId, importReader(call.membership));
    if (file === null) throw new GatewayError("FILE_NOT_FOUND", "File not found. Upload it first.");
    requireImporting(call.membership, file);
    const data = { fileId: file.id, dryRun };
    const choices = { copyExisting, agentType, isAgentChosen: body.agentType !== undefined, visibility: body.visibility };
    const input = { ...data, ...choices, fileName: file.name, by: requesterOf(call, Date.now()) };
    const hiding = hideArchive(file.id, call.membership.userId);
    return this.start(input, (subject) => ({ type: "import.created", subject, data, before: null, after: data }), call, [hiding]);
  }

  read({ importId }: rest.ImportsReadInput, call: Call) {
    return this.find(importId, call);
  }

  problems({ importId, ...page }: rest.ImportsProblemsInput, call: Call) {
    return this.problemsOf(importId, page, call);
  }
}
