import { randomUUID } from "node:crypto";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { StorageError } from "../../../packages/event-log/storage-error.ts";
import { type JobContext, type JobDefinition, JobError, LaterError } from "../../core/jobs/job.ts";
import { currentActor } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { OwnedElsewhereError } from "../../core/util/gateways.ts";
import { Tally } from "./tally.ts";
import { accessOf } from "./transfer-access.ts";
import { TransferError } from "./transfer-error.ts";
import type { TransferRun, TransferServices } from "./transfer-services.ts";
import { type Direction, type ExportInput, endTransfer, type ImportInput, JOB_TYPES } from "./transfer-store.ts";

const TIME_LIMIT_MS = 12 * 60 * 60 * 1000;
/** Delay before a job checks again whether the one that runs has ended, in ms. */
const WAIT_MS = 1000;
/** Held by the gateway that runs an import. */
const IMPORTING = { key: "import/sessions", tenantId: "" };

/**
 * The jobs of exports and imports. A gateway runs one of each at a time, because each takes a processor. All gateways together run one
 * import, because imports compete for the IDs of sessions. Their code is loaded on first use.
 */
export class TransferJobs {
  readonly #services: TransferServices;
  readonly #running = new Map<Direction, { tenantId: string; ended: Promise<unknown> }>();

  constructor(services: TransferServices) {
    this.#services = services;
  }

  readonly exporting = this.#define<ExportInput>("export", async (input, run) => (await import("./export-job.ts")).runExport(input, run));
  readonly importing = this.#define<ImportInput>("import", async (input, run) => (await import("./import-job.ts")).runImport(input, run));

  /** Waits until the aborted jobs of a tenant have removed their files. */
  async stop(tenantId: string): Promise<void> {
    await Promise.all([...this.#running.values()].filter((job) => job.tenantId === tenantId).map(({ ended }) => ended));
  }

  /** Removes the folders of sessions that a killed import of a tenant has not added. */
  async purge(tenantId: string): Promise<void> {
    await (await import("./session-placement.ts")).removeUnregistered(this.#services, tenantId);
  }

  #define<Input extends ExportInput | ImportInput>(
    direction: Direction,
    work: (input: Input, run: TransferRun) => Promise<Statement[]>,
  ): JobDefinition<Input> {
    const run = async (input: Input, context: JobContext) => {
      if (this.#running.has(direction)) throw this.#later(direction);
      const begin = () => this.#attempt(direction, input, context, (prepared) => work(input, prepared));
      const attempt = direction === "import" ? this.#asOnlyImport(begin) : begin();
      this.#running.set(direction, { tenantId: context.tenantId, ended: Promise.allSettled([attempt]) });
      return attempt.finally(() => this.#running.delete(direction));
    };
    // An import runs git in the sandboxes of its sessions.
    return { type: JOB_TYPES[direction], needsWorker: direction === "import", timeLimit: TIME_LIMIT_MS, run };
  }

  #later(direction: Direction): LaterError {
    return new LaterError(this.#services.now() + WAIT_MS, `Waiting for another ${direction}`);
  }

  async #asOnlyImport(run: () => Promise<Statement[]>): Promise<Statement[]> {
    const { gateways } = this.#services;
    await gateways
      .claim(IMPORTING)
      .catch((error: unknown) => Promise.reject(error instanceof OwnedElsewhereError ? this.#later("import") : error));
    return run().finally(() => gateways.release(IMPORTING.key));
  }

  async #attempt(
    direction: Direction,
    { by }: ExportInput | ImportInput,
    context: JobContext,
    work: (run: TransferRun) => Promise<Statement[]>,
  ): Promise<Statement[]> {
    const { storage, directory } = this.#services;
    const { tenantId, job } = context;
    const staging = stagingIn(storage.layout);
    const folder = staging.files;
    const tally = new Tally();
    try {
      await directory.openTenant(tenantId);
      const membership = await accessOf(this.#services, tenantId, by);
      await mkdir(folder, { recursive: true });
      const run = { ...this.#services, ...context, membership, folder, staging, tally, root: storage.layout.folders, limits: LIMITS };
      return await currentActor.run(by.origin, () => work(run));
    } catch (error) {
      if (error instanceof StorageError && error.failure === "full") throw new JobError("The disk of the gateway is almost full.");
      if (!(error instanceof TransferError || (error instanceof GatewayError && error.code === "FORBIDDEN"))) throw error;
      // Another attempt would end the same way, so the job is done.
      return endTransfer({ direction, id: job.id, actor: by.origin }, { error: safeMessage(error.message) }, tally.findings.problems);
    } finally {
      for (const path of new Set([staging.root, folder])) await removeTree(path);
    }
  }
}

/** Returns the layout of new folders, which are removed after a kill. The shared folder of a cluster must not get databases. */
function stagingIn({ root, incoming, hasCopies }: Layout): Layout {
  const name = randomUUID();
  const folder = join(incoming, name);
  return new Layout(hasCopies ? { root: join(root, "incoming", name), shared: { root: folder, gatewayId: "" } } : folder);
}
