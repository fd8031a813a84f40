import { hostname } from "node:os";
import { setTimeout as delay } from "node:timers/promises";
import { Drain } from "../gateways/drain.ts";
import { GatewaysOperations } from "../gateways/gateways-operations.ts";
import { LoneGateway } from "../gateways/lone-gateway.ts";
import type { Core } from "./core.ts";
import type { Services } from "./services.ts";
import type { SessionParts } from "./session-parts.ts";

/** Parts of the gateway by which operators see and drain gateways. */
export interface GatewayParts {
  readonly operations: GatewaysOperations;
  readonly drain: Drain;
}

/** Time in which the answer to the request for a drain is sent, in ms. */
const ANSWER_MS = 100;

/** @param port the public port of this gateway */
export function createGatewayParts(core: Core, { directory }: SessionParts, { platform }: Services, port: number): GatewayParts {
  const { config, version, log, now } = core;
  // Clients stay connected, as they have no other gateway at which they could answer a question or see the end of a turn.
  const finish = async () => {
    await Promise.all([delay(ANSWER_MS), ...(await directory.drain()).map((session) => session.whenNoTurnRuns())]);
  };
  const drain = new Drain(finish, config.drainTime, log);
  const register = new LoneGateway({ name: `${hostname()}:${port}`, version, sessions: directory, drain, now });
  return { operations: new GatewaysOperations({ register, platform, now }), drain };
}
