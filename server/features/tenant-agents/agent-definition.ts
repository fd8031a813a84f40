import type { AcpAgent, AgentDefinition, NewAgent } from "../../../generated/gateway/types.ts";
import { isProgram } from "../../agents/agent-problems.ts";
import { commandLineOf, PROGRAMS } from "../../agents/agent-programs.ts";
import { unsupportedSettings } from "../../agents/model/providers/model-entry.ts";
import { providerAddress } from "../../agents/model/providers/providers.ts";
import type { TenantAgent } from "../../agents/tenant-agent.ts";
import { checkPrice } from "../../billing/check-budget.ts";
import { invalidField } from "../../core/request/gateway-error.ts";
import { checkFields, checkSettingFields } from "../../core/request/known-fields.ts";

/** Reason for rejecting what could read the operator's keys. */
export const NEEDS_SANDBOX =
  "A tenant's agent runs programs only in a sandbox or in development mode. The operator has to set up sandboxes, which need bubblewrap.";

type AgentKind = "model" | "programId" | "command";

const KINDS: readonly AgentKind[] = ["model", "programId", "command"];
const MODEL: readonly AgentKind[] = ["model"];
const COMMAND: readonly AgentKind[] = ["command"];

/** The kinds of agents that have each field. */
const FIELDS: Readonly<Record<keyof NewAgent, readonly AgentKind[]>> = {
  api: MODEL,
  url: MODEL,
  model: MODEL,
  deployment: MODEL,
  contextTokens: MODEL,
  outputTokens: MODEL,
  reasoningEffort: MODEL,
  models: MODEL,
  apiKey: MODEL,
  secretHeaders: MODEL,
  tools: MODEL,
  instructions: MODEL,
  programId: ["programId"],
  command: COMMAND,
  args: COMMAND,
  authMethod: COMMAND,
  env: ["programId", "command"],
  credentials: KINDS,
  title: KINDS,
  description: KINDS,
  defaultSettings: KINDS,
  workerLabels: KINDS,
  default: KINDS,
  key: MODEL,
  keys: KINDS,
  pricing: KINDS,
  test: KINDS,
};

const VARIABLE_NAME = /^(?!__proto__$)[A-Za-z_]\w{0,99}$/;
const MAX_SECRET_LENGTH = 16_384;
const MAX_CREDENTIALS = 50;

/** A valid request, with its secrets apart. */
export interface CheckedAgent {
  readonly definition: AgentDefinition;
  /** Values of the credentials to store, by name. */
  readonly secrets: ReadonlyMap<string, string>;
}

/**
 * Checks what the schema of a request allows. Pure.
 *
 * @param isPermitted see `permittedHost`
 * @throws GatewayError INVALID_MESSAGE
 */
export function checkAgent(agentType: string, body: NewAgent, isPermitted: (url: URL) => boolean): CheckedAgent {
  checkKind(body);
  checkSettingFields(body.defaultSettings, "/defaultSettings");
  checkTexts(body);
  const { key, keys = {}, pricing, test: _test, ...given } = body;
  if (pricing !== undefined) checkPrice("/pricing", pricing);
  const secrets = new Map(Object.entries(keys));
  const credentials = [...new Set([...(given.credentials ?? []), ...secrets.keys()])];
  if (credentials.length > MAX_CREDENTIALS) throw invalidField("/keys", `must not lead to more than ${MAX_CREDENTIALS} credentials`);
  const definition: AgentDefinition = { ...given, ...(secrets.size > 0 && { credentials }) };
  if (key !== undefined) {
    definition.apiKey ??= `AGENT_${agentType.toUpperCase().replace(/\W/g, "_")}_KEY`;
    secrets.set(definition.apiKey, key);
  }
  checkModel(definition, isPermitted);
  return { definition, secrets };
}

function checkKind(body: NewAgent): void {
  checkFields(body, FIELDS, "");
  const kind = KINDS.find((field) => body[field] !== undefined);
  if (kind === undefined) throw invalidField("/model", "is required unless there is a programId or a command");
  const misplaced = (Object.keys(body) as (keyof NewAgent)[]).find((field) => !FIELDS[field].includes(kind));
  if (misplaced !== undefined) throw invalidField(`/${misplaced}`, `must be omitted if there is a ${kind}`);
}

/** Checks the texts that become arguments and variables of a process. */
function checkTexts({ key = "", keys = {}, env = {}, command = "", args = [] }: NewAgent): void {
  for (const [field, variables] of Object.entries({ keys, env })) {
    if (!Object.keys(variables).every((name) => VARIABLE_NAME.test(name))) throw invalidField(`/${field}`, "must have names of variables");
  }
  if (Object.values(keys).some(({ length }) => length === 0 || length > MAX_SECRET_LENGTH)) {
    throw invalidField("/keys", `must have values of 1 to ${MAX_SECRET_LENGTH} characters`);
  }
  const texts = { key: [key], keys: Object.values(keys), env: Object.values(env), command: [command], args };
  for (const [field, values] of Object.entries(texts)) {
    if (values.some((value) => value.includes("\0"))) throw invalidField(`/${field}`, "must not contain null characters");
  }
}

function checkModel(definition: AgentDefinition, isPermitted: (url: URL) => boolean): void {
  const { api, model } = definition;
  if (model === undefined) return;
  if (api === undefined) throw invalidField("/api", "is required if there is a model");
  const entry = { ...definition, runtime: "ensemble", api, model } as const;
  const [problem] = unsupportedSettings(entry);
  if (problem !== undefined) throw invalidField(`/${problem.split(" ")[0]}`, "is not supported", problem);
  const url = URL.parse(providerAddress(entry).url);
  if (url === null) throw invalidField("/url", "must be a URL");
  if (!isPermitted(url)) {
    throw invalidField("/url", "must not be in a private network, unless the operator permits it by INTEGRATION_NETWORKS");
  }
}

/**
 * Returns the catalogue entry of a valid definition on this gateway.
 *
 * @param mayRun whether the agent may run programs
 */
export async function resolveAgent(definition: AgentDefinition, mayRun: boolean): Promise<Pick<TenantAgent, "entry" | "problem">> {
  const { env: _env, defaultSettings: settings, programId, command = "", api, model, ...others } = definition;
  const fields = { ...others, ...(settings && { settings }) };
  if (api !== undefined && model !== undefined) {
    const limited = mayRun ? {} : { tools: (fields.tools ?? ["files" as const]).filter((tool) => tool === "files") };
    return { entry: { ...fields, ...limited, runtime: "ensemble", api, model }, problem: null };
  }
  const program = programId === undefined ? { command } : await configOfProgram(programId);
  const entry = { command, ...program, ...fields, runtime: "acp" } as const;
  if (program === null) return { entry, problem: "The gateway no longer lists the agent's program. Choose another one." };
  return { entry, problem: mayRun ? null : NEEDS_SANDBOX };
}

/** Returns the catalogue entry of a listed program, without credentials. Null if the ID is unknown. */
export async function configOfProgram(programId: string): Promise<AcpAgent | null> {
  const program = PROGRAMS.find(({ id }) => id === programId);
  if (program === undefined) return null;
  const { name, command, authMethod } = program;
  const own = (await isProgram(command, process.env["PATH"] ?? "")) ? command : null;
  return { runtime: "acp", title: name, ...commandLineOf(program, own), ...(authMethod === undefined ? {} : { authMethod }) };
}
