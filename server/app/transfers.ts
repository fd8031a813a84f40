import { TransferJobs } from "../features/import-export/transfer-jobs.ts";
import { ExportsOperations, ImportsOperations } from "../features/import-export/transfers-operations.ts";
import { RoomTransfer } from "../features/rooms/room-transfer.ts";
import type { Core } from "./core.ts";
import type { Services } from "./services.ts";
import type { SessionParts } from "./session-parts.ts";

/** The endpoints of exports and imports. */
export interface Transfers {
  readonly exports: ExportsOperations;
  readonly imports: ImportsOperations;
}

/** Creates the endpoints of exports and imports, and defines their jobs. */
export function createTransfers(
  { storage, catalogue, gate, gateways, cluster, now }: Core,
  { uploads, directory, broadcaster }: SessionParts,
  { jobs, automations, ...stores }: Pick<Services, "jobs" | "automations" | "configStore" | "members" | "roles" | "rooms" | "skills">,
): Transfers {
  const sessionStore = async () =>
    cluster === null
      ? new (await import("../features/import-export/session-store.ts")).LocalSessionStore(storage)
      : new (await import("../cluster/tenants/shared-session-store.ts")).SharedSessionStore(storage.layout, cluster.logs);
  const services = {
    ...stores,
    rooms: new RoomTransfer(gateways, stores.rooms),
    storage,
    gateways,
    sessionStore,
    catalogue,
    uploads,
    directory,
    broadcaster,
    automations: automations.stores,
    now,
  };
  const transfers = new TransferJobs(services);
  jobs.defineJob(transfers.exporting);
  jobs.defineJob(transfers.importing);
  gate.addPart({ name: "imports", stop: (tenantId) => transfers.stop(tenantId), purge: (tenantId) => transfers.purge(tenantId) });
  return { exports: new ExportsOperations(services), imports: new ImportsOperations(services) };
}
