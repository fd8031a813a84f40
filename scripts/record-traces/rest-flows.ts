import { readFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import type { OperationModel } from "@diminuendo/typespec-protocol/model";
import { parse } from "yaml";
import { RestClient } from "../../clients/typescript/src/index.ts";
import type { ServiceRecording } from "../../conformance/coverage/service-recordings.ts";
import { readSpec } from "../../conformance/spec/spec.ts";
import { expand } from "../../conformance/trace/expand.ts";
import type { Json, JsonObject } from "../../conformance/trace/format.ts";
import { match, objectMembers, type Variables } from "../../conformance/trace/match.ts";
import { asEcho, asPlayback, commandPrompt, repeatedPrompt, writingPrompt } from "./agents.ts";
import { type Conversation, packageName, type Scene, TIMEOUT_MS } from "./conversation.ts";
import { EVENT_STREAM, POLL_LIMIT_MS } from "./essentials.ts";

/** An entry of `rest-flows.yaml`, which describes the format. */
interface Flow extends Pick<Conversation, "trace" | "agent" | "env" | "reachesLimit"> {
  readonly service?: ServiceRecording["header"]["service"];
  readonly calls: readonly (string | Record<string, JsonObject>)[];
}
type Call = readonly [endpoint: string, fields: JsonObject];

const POLL_MS = 250;
const { operations } = (await readSpec()).gateway;
const entries: Record<string, Flow> = parse(readFileSync(new URL("rest-flows.yaml", import.meta.url), "utf8"));
const flows = Object.entries(entries).map(([name, flow]) => ({
  ...flow,
  id: `${flow.service ? "services" : "rest/recorded"}/${name}`,
  calls: flow.calls.flatMap((call): Call[] => (typeof call === "string" ? [[call, {}]] : Object.entries(call))),
}));

/** The flows that need a service which the suite cannot start. */
export const SERVICE_FLOWS = flows.filter(({ service }) => service !== undefined);

/** The main flows of the other REST resources, which become traces. */
export const REST_FLOWS: readonly Conversation[] = flows
  .filter(({ service }) => service === undefined)
  .map(({ calls, ...flow }) => ({
    ...flow,
    covers: ["REST-FLOW-1"],
    authenticates: true,
    awaited: calls.flatMap(([endpoint, { until }]) => (until === undefined ? [] : [{ endpoint, pattern: until }])),
    adapt: flow.reachesLimit || /\{(command|writing)Prompt\}/.test(JSON.stringify(calls)) ? asPlayback : asEcho,
    run: (url, scene) => performWithAgent(calls, url, scene),
  }));

async function performWithAgent(calls: readonly Call[], url: string, { rig, names, token }: Scene): Promise<string> {
  const variables: Variables = new Map(Object.entries(names));
  for (const call of calls) {
    const [endpoint, { whenBusy, permissions }] = call;
    variables.set("repeatedPrompt", repeatedPrompt(rig, "Hello")).set("commandPrompt", commandPrompt(rig));
    variables.set("writingPrompt", writingPrompt(rig));
    const mayAsk = endpoint === "Turns.run" ? permissions !== undefined : endpoint === "Sessions.runTurn" && whenBusy === undefined;
    // This bypasses the recorder, since the test agent has no modes.
    if (mayAsk && rig.askingMode) await rig.client.setMode({ sessionId: String(variables.get("sessionId")), modeId: rig.askingMode });
    await perform(call, url, token, variables);
  }
  return packageName("clients/typescript");
}

/** Makes a call with the TypeScript SDK, and sets the variables that its response defines. */
export async function perform([endpoint, fields]: Call, url: string, token: Scene["token"], variables: Variables): Promise<void> {
  const operation = operations.find(({ resource, name }) => `${resource}.${name}` === endpoint);
  if (operation === undefined) throw new Error(`The spec has no endpoint ${endpoint}.`);
  const { as = "owner", until = { $is: "any" }, ...given } = objectMembers(expand(fields, variables, new Map()));
  const client = new RestClient({ url, token: await token(String(as)) });
  const fail = (reason: string) => Promise.reject(new Error(`${endpoint}: ${reason}`));
  if (endpoint === EVENT_STREAM) {
    const events = client.follow(String(variables.get("sessionId")), { afterSeq: 0 }, { signal: AbortSignal.timeout(TIMEOUT_MS) });
    for await (const event of events) if (match(until, event as unknown as Json, variables).length === 0) return;
    return fail("The stream has ended without the event.");
  }
  const resource = Reflect.get(client, operation.resource.charAt(0).toLowerCase() + operation.resource.slice(1));
  const input = inputOf(operation, given, variables);
  for (const deadline = Date.now() + POLL_LIMIT_MS; ; await setTimeout(POLL_MS)) {
    const response = await resource[operation.name](input).then(undefined, (error: Error) => fail(error.message));
    const body: Json = response.body instanceof Response ? await response.body.text() : response.body;
    const { id } = objectMembers(body);
    const item = operations.find(({ path }) => path.startsWith(`${operation.path}/{`));
    const parameter = item?.path.slice(operation.path.length).match(/\w+/)?.[0];
    if (operation.method === "POST" && parameter && id) variables.set(parameter, id);
    if (match(until, body, variables).length === 0) return;
    if (operation.method !== "GET" || Date.now() > deadline) return fail(`Unexpected response ${JSON.stringify(body)}`);
  }
}

/** Returns the argument of the SDK's method. Remembers required parameters for the next calls. */
function inputOf({ parameters, body, takesFiles }: OperationModel, given: JsonObject, variables: Variables): object {
  const { bytes, fileName, ...fields } = given;
  const input: Record<string, unknown> = {};
  for (const { name, required } of parameters) {
    if (required && fields[name] !== undefined) variables.set(name, fields[name]);
    input[name] = required ? variables.get(name) : fields[name];
    delete fields[name];
  }
  if (bytes === undefined) return body === null ? input : { ...input, body: fields["body"] ?? fields };
  const file = new File([String(bytes)], String(fileName));
  return { ...input, body: takesFiles ? [file] : file };
}
