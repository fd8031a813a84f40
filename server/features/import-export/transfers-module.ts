import type { Core } from "../../app/core.ts";
import type { Services } from "../../app/modules.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { RoomTransfer } from "../rooms/room-transfer.ts";
import { TransferJobs } from "./transfer-jobs.ts";
import { ExportsOperations, ImportsOperations } from "./transfers-operations.ts";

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
      ? new (await import("./session-store.ts")).LocalSessionStore(storage)
      : new (await import("../../cluster/tenants/shared-session-store.ts")).SharedSessionStore(storage.layout, cluster.logs);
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
