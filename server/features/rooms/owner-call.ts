import { RoomError, type RoomErrorCode } from "../../../packages/rooms/src/core/room-error.ts";
import { backgroundRetries, followOwner } from "../../core/request/follow-owner.ts";
import { type Gateways, OwnedElsewhereError, type Peer, Unreachable } from "../../core/util/gateways.ts";
import type { RoomDirectory } from "./room-directory.ts";
import type { TenantRooms } from "./tenant-rooms.ts";

/**
 * Runs at the gateway that owns the rooms of a tenant.
 *
 * @throws RoomError
 * @throws GatewayError
 * @throws Unreachable if the owner does not answer, and no other gateway takes over in time
 */
export type OwnerCall<Request, Result> = (tenantId: string, request: Request) => Promise<Result>;

type Outcome<Result> = { readonly result: Result } | { readonly code: RoomErrorCode; readonly message: string };

/**
 * Defines a function for work in the background, which may run on any gateway. Request and result must be JSON.
 *
 * @param run is called again if an owner does not answer, and so has to be idempotent
 */
export function defineOwnerCall<Request, Result>(
  { gateways, directory }: { readonly gateways: Gateways; readonly directory: Pick<RoomDirectory, "use"> },
  name: string,
  run: (tenant: TenantRooms, request: Request) => Promise<Result>,
): OwnerCall<Request, Result> {
  const here = async ({ tenantId, request }: { tenantId: string; request: Request }): Promise<Outcome<Result>> => {
    try {
      return { result: await directory.use(tenantId, (tenant) => run(tenant, request)) };
    } catch (error) {
      if (!(error instanceof RoomError)) throw error;
      return { code: error.code, message: error.message };
    }
  };
  const ask = (owner: Peer, request: unknown) => gateways.call<Outcome<Result>>(owner, `rooms.${name}`, request);
  const call = (request: Parameters<typeof here>[0]): Promise<Outcome<Result>> =>
    followOwner(
      () => here(request),
      // A gateway that is drained names any other one, which knows the owner.
      (owner) =>
        ask(owner, request).catch((error: unknown) =>
          error instanceof OwnedElsewhereError ? ask(error.owner, request) : Promise.reject(error),
        ),
      backgroundRetries(() => new Unreachable("The gateway that owns the rooms does not answer.")),
    );
  gateways.serve(`rooms.${name}`, here);
  return async (tenantId, request) => {
    const outcome = await call({ tenantId, request });
    if ("code" in outcome) throw new RoomError(outcome.code, outcome.message);
    return outcome.result;
  };
}
