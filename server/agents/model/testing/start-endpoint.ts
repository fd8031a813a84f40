import { onTestFinished } from "vitest";
import { type Api, type ModelEndpointServer, type ReceivedRequest, type Reply, startModelEndpoint } from "./model-endpoint.ts";

/** Starts an endpoint for the duration of the test. See `startModelEndpoint`. */
export async function startEndpoint(
  api: Api,
  reply: (request: ReceivedRequest, index: number) => Reply | Promise<Reply>,
): Promise<ModelEndpointServer> {
  const endpoint = await startModelEndpoint(api, reply);
  onTestFinished(() => endpoint.close());
  return endpoint;
}
