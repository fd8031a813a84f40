import { StorageError } from "../../../../packages/event-log/storage-error.ts";
import { callAnyGateway } from "../../../cluster/operators/call-any-gateway.ts";
import { withDatabase } from "../../../cluster/operators/with-database.ts";
import { type ClusterConfig, readClusterOfCommand } from "../../../core/config/cluster.ts";
import type { Env } from "../../../core/config/variables.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { Unreachable } from "../../../core/util/gateways.ts";
import { CommandFailure } from "../command-failure.ts";
import type { OperatorAnswer, OperatorRequest, Outcome } from "./commands.ts";

/**
 * Runs a command for the cluster of `DATABASE_URL`.
 *
 * @throws CommandFailure
 */
export async function runInCluster(env: Env, request: OperatorRequest): Promise<Outcome> {
  const problems: string[] = [];
  // A gateway runs all other commands, so they need neither the folder nor the bucket.
  const config = readClusterOfCommand(request.name === "restored" ? env : { ...env, FILES_DIR: "unused", OBJECTS_URL: "" }, problems);
  if (config === null || problems.length > 0) throw new CommandFailure(problems.join("\n"));
  try {
    return await (request.name === "restored" ? restored(config) : atGateway(config, request));
  } catch (error) {
    const isExplained = error instanceof StorageError || error instanceof Unreachable || error instanceof GatewayError;
    throw isExplained ? new CommandFailure(error.message) : error;
  }
}

async function atGateway(config: ClusterConfig, request: OperatorRequest): Promise<Outcome> {
  const answer = await withDatabase(config, (query) => callAnyGateway<OperatorAnswer>(query, config, "operator", request));
  if ("failure" in answer) throw new CommandFailure(answer.failure);
  return answer.outcome;
}

async function restored(config: ClusterConfig): Promise<Outcome> {
  const sessions = await (await import("../../../cluster/operators/after-restore.ts")).prepareRestored(config);
  const notice = `Sessions (${sessions}) and rooms have a new epoch, so clients load them from the beginning. Start the gateways.`;
  return { text: "", notice, json: { sessions } };
}
