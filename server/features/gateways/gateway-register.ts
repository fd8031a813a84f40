import type { GatewayClaim, GatewayStatus, Takeover, TakeoverMove } from "../../../generated/gateway/types.ts";

/** A running gateway, without what only the gateway itself can report. */
export type RegisteredGateway = Omit<GatewayStatus, "runningTurns">;

/** Selects claims, ordered by their keys. */
export interface ClaimQuery {
  /** Key after which the claims begin; empty for the first ones. */
  readonly after: string;
  readonly limit: number;
}

export interface OwnedQuery extends ClaimQuery {
  readonly gatewayId: string | undefined;
  readonly kind: string | undefined;
}

/** Position in the list of takeovers: the end of a gateway in Unix milliseconds, and its ID. */
export type TakeoverPosition = readonly [endedAt: number, gatewayId: string];

/** The gateways that serve the same data, for operators. */
export interface GatewayRegister {
  /** Lists the running gateways, in any order. */
  gateways(): Promise<RegisteredGateway[]>;
  /** Returns the number of turns that a gateway runs; null if it does not respond. */
  runningTurns(gateway: RegisteredGateway): Promise<number | null>;
  /** Begins the drain of a gateway. See `Drain.begin`. @throws Unreachable */
  drain(gateway: RegisteredGateway, acceptsLoss: boolean): Promise<void>;
  claims(query: OwnedQuery): Promise<GatewayClaim[]>;
  /** Lists takeovers, newest first. @param before null for the newest ones */
  takeovers(before: TakeoverPosition | null, limit: number): Promise<Takeover[]>;
  /** Lists what was taken over from a gateway; null if it is not known. */
  moves(gatewayId: string, query: ClaimQuery): Promise<TakeoverMove[] | null>;
}

/** Returns the key by which claims are stored and ordered. */
export function claimKey({ kind, id }: { kind: string; id: string }): string {
  return id === "" ? kind : `${kind}/${id}`;
}
