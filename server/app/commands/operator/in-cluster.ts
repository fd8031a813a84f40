import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import { callAnyGateway } from "../../../cluster/operators/call-any-gateway.ts";
import { withDatabase } from "../../../cluster/operators/with-database.ts";
import { type ClusterAccess, type ClusterConfig, readClusterAccess, readClusterOfCommand } from "../../../core/config/cluster.ts";
import type { Env } from "../../../core/config/variables.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { Unreachable } from "../../../core/util/gateways.ts";
import { CommandFailure } from "../command-failure.ts";
import type { OperatorRequest, OperatorResponse, Outcome } from "./commands.ts";

/**
 * Runs a command for the cluster of `DATABASE_URL`.
 *
 * @throws CommandFailure
 */
export async function runInCluster(env: Env, request: OperatorRequest): Promise<Outcome> {
  try {
    return await (request.name === "restored"
      ? restored(checked(env, readClusterOfCommand))
      : atGateway(checked(env, readClusterAccess), request));
  } catch (error) {
    const isExplained = error instanceof StorageError || error instanceof Unreachable || error instanceof GatewayError;
    throw isExplained ? new CommandFailure(error.message) : error;
  }
}

function checked<Config>(env: Env, read: (env: Env, problems: string[]) => Config | null): Config {
  const problems: string[] = [];
  const config = read(env, problems);
  if (config === null || problems.length > 0) throw new CommandFailure(problems.join("\n"));
  return config;
}

async function atGateway(config: ClusterAccess, request: OperatorRequest): Promise<Outcome> {
  const answer = await withDatabase(config, (query) => callAnyGateway<OperatorResponse>(query, config, "operator", request));
  if ("failure" in answer) throw new CommandFailure(answer.failure);
  return answer.outcome;
}

async function restored(config: ClusterConfig): Promise<Outcome> {
  const sessions = await (await import("../../../cluster/operators/after-restore.ts")).prepareRestored(config);
  const notice = `Sessions (${sessions}) and rooms have a new epoch, so clients load them from the beginning. Start the gateways.`;
  return { text: "", notice, json: { sessions } };
}
