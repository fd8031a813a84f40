import { hostname } from "node:os";
import { setTimeout as delay } from "node:timers/promises";
import type { JobRunner } from "../../core/jobs/job-runner.ts";
import type { Jobs } from "../../core/modules/jobs-module.ts";
import type { Dependency, Module, ModuleContext } from "../../core/modules/module.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { Drain } from "./drain.ts";
import type { GatewayRegister } from "./gateway-register.ts";
import { GatewaysOperations } from "./gateways-operations.ts";
import { LoneGateway } from "./lone-gateway.ts";

/** The parts that differ between a cluster and a single gateway. */
export interface GatewaySetup extends Pick<Module, "start"> {
  readonly register: GatewayRegister;
  readonly drain: Drain;
  readonly dependencies: readonly Dependency[];
}

interface Needs {
  readonly parts: SessionParts;
  readonly jobs: Jobs;
  /** The public port of this gateway. */
  readonly port: number;
  /** Creates the parts for a cluster; null without one. */
  readonly inCluster: ((context: ModuleContext, parts: SessionParts, name: string) => GatewaySetup) | null;
}

/** Time in which the response to the request for a drain is sent, in ms. */
export const RESPONSE_MS = 100;

export function gatewaysModule(context: ModuleContext, { parts, jobs, port, inCluster }: Needs) {
  const { platform, metrics, now } = context;
  const name = `${hostname()}:${port}`;
  const { register, drain, dependencies, ...hooks } =
    inCluster?.(context, parts, name) ?? alone(context, parts.directory, jobs.runner, name);
  metrics.addGauge("diminuendo_draining", "1 while the gateway is being drained.", () => Number(drain.hasBegun));
  const admission = { name: "admission", required: true, check: () => drain.check() };
  return {
    ...hooks,
    drain,
    operations: { gateways: new GatewaysOperations({ register, platform, now }) },
    dependencies: () => [...dependencies, ...(drain.hasBegun ? [admission] : [])],
  } satisfies Module & { drain: Drain };
}

function alone({ config, version, logger, now }: ModuleContext, directory: SessionDirectory, jobs: JobRunner, name: string): GatewaySetup {
  // Clients stay connected, as they have no other gateway at which they could answer a question or see the end of a turn.
  const finish = async () => {
    const finished = jobs.drain();
    const sessions = await directory.drain();
    await Promise.all([finished, delay(RESPONSE_MS), ...sessions.map((session) => session.whenNoTurnRuns())]);
  };
  const drain = new Drain(finish, config.drainTime, logger);
  return { drain, register: new LoneGateway({ name, version, sessions: directory, drain, now }), dependencies: [] };
}
