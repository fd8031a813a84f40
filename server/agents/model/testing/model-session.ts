import { expect } from "vitest";
import type { EnsembleAgent } from "../../../../generated/gateway/types.ts";
import { startTestGateway } from "../../../test/fixtures/test-gateway.ts";
import { AgentCatalogue } from "../../catalogue.ts";
import type { Api, Step } from "./model-endpoint.ts";
import { startEndpoint } from "./start-endpoint.ts";

/** Returns the step of an answer that calls a tool. */
export const callStep = (id: string, name: string, input: object): Step => ({ call: id, name, input: JSON.stringify(input) });

/** Starts a gateway with a session of a model agent. The model answers with `answers`, then with `Done.` */
export async function modelSession(api: Api, fields: Partial<EnsembleAgent> = {}) {
  const answers: Step[][] = [];
  let accepted = 0;
  const endpoint = await startEndpoint(api, ({ body }) => {
    accepted++;
    return { steps: body.tools === undefined ? [{ text: "A summary." }] : (answers.shift() ?? [{ text: "Done." }]) };
  });
  const open = async (changed: Partial<EnsembleAgent>, dataDir?: string) => {
    const entry = { runtime: "ensemble", api, url: endpoint.url, model: "m", ...fields, ...changed } as const;
    const gateway = await startTestGateway({
      catalogue: new AgentCatalogue({ assistant: entry }),
      ...(dataDir === undefined ? {} : { dataDir }),
    });
    return { gateway, client: await gateway.connect() };
  };
  const first = await open({});
  const sessionId = await first.client.createSession("assistant", { name: "Named" });
  await first.client.join(sessionId);
  const session = {
    ...first,
    sessionId,
    answers,
    requests: endpoint.requests,
    /** Runs a turn that must complete without a rejected request. Returns the body of its last request. */
    async turn(text: string, id = sessionId) {
      const end = await session.client.runTurn(id, text);
      expect(end, JSON.stringify(end)).toMatchObject({ type: "turn_complete" });
      expect(endpoint.requests).toHaveLength(accepted);
      return endpoint.requests.at(-1)?.body;
    },
    /** Restarts the gateway, with changed fields of the agent's entry. */
    async restart(changed: Partial<EnsembleAgent> = {}) {
      await session.gateway.close();
      Object.assign(session, await open(changed, first.gateway.dataDir));
      await session.client.join(sessionId);
    },
  };
  return session;
}
