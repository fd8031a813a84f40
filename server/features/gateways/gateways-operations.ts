import type * as rest from "../../../generated/gateway/operations.ts";
import type { GatewayStatus } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { platformEvent } from "../../core/platform/platform-entry.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { decodeCursor, encodeCursor, keyInCursor, listed, pageByKey, paginate } from "../../core/request/paging.ts";
import { Unreachable } from "../../core/util/gateways.ts";
import { claimKey, type GatewayRegister, type RegisteredGateway, type TakeoverPosition } from "./gateway-register.ts";

export interface GatewaysOperationsOptions extends Pick<ModuleContext, "platform" | "now"> {
  readonly register: GatewayRegister;
}

/** REST endpoints of gateways, claims and takeovers. */
export class GatewaysOperations implements rest.GatewaysOperations<Call> {
  readonly #options: GatewaysOperationsOptions;

  constructor(options: GatewaysOperationsOptions) {
    this.#options = options;
  }

  async list(request: rest.GatewaysListInput) {
    const page = pageByKey(request, await this.#options.register.gateways(), ({ name, id }) => `${name} ${id}`);
    return listed(page, (gateway) => this.#statusOf(gateway));
  }

  async read({ gatewayId }: rest.GatewaysReadInput) {
    return { status: 200, body: await this.#statusOf(await this.#find(gatewayId)) } as const;
  }

  async drain({ gatewayId, acceptLoss = false }: rest.GatewaysDrainInput, { actor }: Call) {
    const { register, platform, now } = this.#options;
    const gateway = await this.#find(gatewayId);
    const status = await this.#statusOf(gateway);
    if (gateway.state !== "draining" || acceptLoss) {
      const silent = new GatewayError("CONFLICT", "The gateway does not answer. If it has ended, the others take over by themselves.");
      if (status.runningTurns === undefined) throw silent;
      // First, because a gateway without work exits at once.
      const draft = { type: "gateway.drain_requested", subject: `gateways/${gateway.id}`, data: { name: gateway.name } } as const;
      await platform.transact([platformEvent(actor, draft, now())]);
      await register.drain(gateway, acceptLoss).catch((error: unknown) => {
        throw error instanceof Unreachable ? silent : error;
      });
    }
    return { status: 202, body: { ...status, state: "draining" } } as const;
  }

  async listClaims({ limit, cursor, gatewayId, kind }: rest.GatewaysListClaimsInput) {
    const query = { gatewayId, kind, after: keyInCursor(cursor), limit: limit + 1 };
    return { status: 200, body: paginate(await this.#options.register.claims(query), limit, cursorOfClaim) } as const;
  }

  async listTakeovers({ limit, cursor }: rest.GatewaysListTakeoversInput) {
    const before = cursor === undefined ? null : decodeCursor<TakeoverPosition>(cursor, ["number", "string"]);
    const takeovers = await this.#options.register.takeovers(before, limit + 1);
    const body = paginate(takeovers, limit, ({ endedAt, gateway }) => encodeCursor([Date.parse(endedAt), gateway.id]));
    return { status: 200, body } as const;
  }

  async listMoves({ gatewayId, limit, cursor }: rest.GatewaysListMovesInput) {
    const moves = await this.#options.register.moves(gatewayId, { after: keyInCursor(cursor), limit: limit + 1 });
    if (moves === null) throw new GatewayError("NOT_FOUND", "No gateway has this ID, or it has ended long ago.");
    return { status: 200, body: paginate(moves, limit, cursorOfClaim) } as const;
  }

  async #find(gatewayId: string): Promise<RegisteredGateway> {
    const gateway = (await this.#options.register.gateways()).find(({ id }) => id === gatewayId);
    if (gateway === undefined) throw new GatewayError("NOT_FOUND", "No running gateway has this ID. It may have ended.");
    return gateway;
  }

  async #statusOf(gateway: RegisteredGateway): Promise<GatewayStatus> {
    const runningTurns = await this.#options.register.runningTurns(gateway);
    return runningTurns === null ? gateway : { ...gateway, runningTurns };
  }
}

function cursorOfClaim(claim: { kind: string; id: string }): string {
  return encodeCursor([claimKey(claim)]);
}
