import { hostname } from "node:os";
import { setTimeout as delay } from "node:timers/promises";
import type { OperatorRequest } from "../../app/commands/operator/operator-command.ts";
import type { Core } from "../../app/core.ts";
import type { Dependency } from "../../app/health-operations.ts";
import type { Services } from "../../app/modules.ts";
import type { Cluster } from "../../cluster/cluster.ts";
import type { GatewayConnections } from "../../cluster/drain/cluster-drain.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { Drain } from "./drain.ts";
import type { GatewayRegister } from "./gateway-register.ts";
import { GatewaysOperations } from "./gateways-operations.ts";
import { countRunningTurns, LoneGateway } from "./lone-gateway.ts";

/** Parts of the gateway by which operators see and drain gateways. */
export interface GatewayParts {
  readonly operations: GatewaysOperations;
  readonly drain: Drain;
  /** Returns the checks that `/ready` has beside those of services. */
  dependencies(): Dependency[];
}

export interface GatewayPartsOptions {
  /** The public port of this gateway. */
  readonly port: number;
  /** Returns the connections, which are created later. */
  readonly doors: () => GatewayConnections;
}

/** The parts that differ between a cluster and a gateway that is alone. */
interface Setup {
  readonly register: GatewayRegister;
  readonly drain: Drain;
  readonly dependencies: readonly Dependency[];
}

/** Time in which the answer to the request for a drain is sent, in ms. */
const ANSWER_MS = 100;

export async function createGatewayParts(
  core: Core,
  parts: SessionParts,
  services: Services,
  { port, doors }: GatewayPartsOptions,
): Promise<GatewayParts> {
  const name = `${hostname()}:${port}`;
  const { cluster, metrics, now } = core;
  const { register, drain, dependencies } =
    cluster === null ? alone(core, parts, services, name) : await inCluster({ ...core, cluster }, parts, services, name, doors);
  metrics.addGauge("diminuendo_draining", "1 while the gateway is being drained.", () => Number(drain.hasBegun));
  const admission = { name: "admission", required: true, check: () => drain.check() };
  return {
    operations: new GatewaysOperations({ register, platform: services.platform, now }),
    drain,
    dependencies: () => [...dependencies, ...(drain.hasBegun ? [admission] : [])],
  };
}

function alone({ config, version, log, now }: Core, { directory }: SessionParts, { jobs }: Services, name: string): Setup {
  // Clients stay connected, as they have no other gateway at which they could answer a question or see the end of a turn.
  const finish = async () => {
    const finished = jobs.drain();
    const sessions = await directory.drain();
    await Promise.all([finished, delay(ANSWER_MS), ...sessions.map((session) => session.whenNoTurnRuns())]);
  };
  const drain = new Drain(finish, config.drainTime, log);
  return { drain, register: new LoneGateway({ name, version, sessions: directory, drain, now }), dependencies: [] };
}

async function inCluster(
  { cluster, config, metrics, log }: Core & { cluster: Cluster },
  { directory }: SessionParts,
  { platform }: Services,
  name: string,
  doors: () => GatewayConnections,
): Promise<Setup> {
  const [{ ClusterDrain }, { ClusterRegister }, { ClusterHealth }] = await Promise.all([
    import("../../cluster/drain/cluster-drain.ts"),
    import("../../cluster/operators/cluster-register.ts"),
    import("../../cluster/operators/cluster-health.ts"),
  ]);
  const moves = new ClusterDrain({ cluster, directory, delayMs: Math.max(config.drainDelay, ANSWER_MS), log });
  const drain = new Drain(() => moves.finish(doors()), config.drainTime, log);
  const register = new ClusterRegister(cluster, { runningTurns: () => countRunningTurns(directory), drain: () => drain.begin() });
  await register.name(name);
  cluster.serve<OperatorRequest>("operator", async (request) =>
    (await import("../../app/commands/operator/cluster-host.ts")).answerOperator(cluster, platform, request),
  );
  const health = new ClusterHealth(cluster, metrics);
  const dependencies = [
    { name: "database", required: true, check: () => health.checkDatabase() },
    { name: "shared folder", required: true, check: () => health.checkFiles() },
  ];
  return { drain, register, dependencies };
}
