import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { AgentModel, EnsembleAgent, ModelChoice } from "../../../../generated/gateway/types.ts";
import { isHeader } from "../../../core/util/http-headers.ts";
import { modelPricing } from "../../../core/util/money.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { headerSecrets } from "../../entry-secrets.ts";
import { AgentError } from "../../runtime/agent-runtime.ts";
import type { TenantLimits } from "../../tenant-agent.ts";
import type { ModelEndpoint } from "../model-request.ts";
import { PROVIDERS, providerAddress } from "./providers.ts";

/** Headers that belong to the transport. */
const RESERVED_HEADERS = /^(?:host|connection|keep-alive|upgrade|expect|transfer-encoding|content-(?:length|type|encoding))$/i;
/** Paths of the "Target URI" that Azure's portal shows, below which Azure has no Responses API. */
const OPERATION_PATH = /\/openai\/(?:deployments\/|(?:v1\/)?(?:responses|chat\/completions)\/*$)/;

/** Returns the models of an entry with the settings that they inherit from it. The default one is first. Pure. */
export function entryModels(entry: EnsembleAgent): [ModelChoice, ...ModelChoice[]] {
  const { model, models = [], deployment, contextTokens, outputTokens, reasoningEffort } = entry;
  const inherited = omitUndefined({ contextTokens, outputTokens, reasoningEffort });
  const first = { ...inherited, ...omitUndefined({ deployment }), model, ...models.find((choice) => choice.model === model) };
  return [first, ...models.filter((choice) => choice.model !== model).map((choice) => ({ ...inherited, ...choice }))];
}

/** Returns the public description of an entry's models. Pure. */
export function offeredModels(entry: EnsembleAgent): AgentModel[] {
  return entryModels(entry).map(({ model, title = model }) => {
    if (entry.pricing === undefined) return { model, title };
    const { inputTokens, cachedInputTokens, cacheWriteTokens, outputTokens } = modelPricing(entry.pricing, model);
    return { model, title, pricing: omitUndefined({ inputTokens, cachedInputTokens, cacheWriteTokens, outputTokens }) };
  });
}

/**
 * Returns the endpoint of an entry's default model.
 *
 * @param credentialOf returns a credential of the tenant, which takes precedence over the gateway's variable of that name
 * @param limits set for an agent of a tenant, which never uses the gateway's variables
 * @throws AgentError if a secret is missing
 */
export function modelEndpoint(
  entry: EnsembleAgent,
  credentialOf: (name: string) => string | null | undefined,
  limits?: TenantLimits,
): ModelEndpoint {
  const { apiKey, secretHeaders = {}, silenceMs = LIMITS.agentSilence } = entry;
  const secretOf = (name: string): string => {
    const value = credentialOf(name) ?? (limits === undefined ? process.env[name] : undefined);
    if (value) return value;
    const what = name === apiKey ? "The key" : "A secret header";
    const alternative = limits === undefined ? ", or set this variable of the gateway" : "";
    const message = `${what} of the agent's model is missing. Store the credential ${name}${alternative}.`;
    throw new AgentError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
  };
  const key = apiKey === undefined ? null : secretOf(apiKey);
  const resolved = Object.fromEntries(Object.entries(secretHeaders).map(([header, name]) => [header, secretOf(name)]));
  const [{ model, deployment }] = entryModels(entry);
  const secrets = headerSecrets(entry, Object.values(resolved));
  return {
    ...providerAddress(entry),
    model,
    deployment,
    key,
    headers: { ...entry.headers, ...resolved },
    secrets,
    silenceMs,
    ...(limits && { networks: limits.networks }),
  };
}

/** Returns the settings of a valid entry that its provider cannot honour, each as a sentence. Pure. */
export function unsupportedSettings(entry: EnsembleAgent): string[] {
  const { api, url, models = [] } = entry;
  const { url: defaultUrl, efforts, hasDeployments } = PROVIDERS[api];
  const problems = url === undefined && defaultUrl === undefined ? [`url is required for the api ${api}.`] : [];
  if (hasDeployments && OPERATION_PATH.test(url ?? "")) {
    problems.push("url is the address of a deployment or an operation. Remove its path, and name the deployment in deployment.");
  }
  const places = [["", entry] as const, ...models.map((choice, index) => [`models/${index}/`, choice] as const)];
  for (const [path, { deployment, reasoningEffort }] of places) {
    if (deployment !== undefined && !hasDeployments) problems.push(`${path}deployment is not supported by the api ${api}. Remove it.`);
    if (reasoningEffort === undefined || efforts.includes(reasoningEffort)) continue;
    problems.push(`${path}reasoningEffort ${reasoningEffort} is not supported by the api ${api}. ${effortAdvice(efforts)}`);
  }
  for (const [index, { model }] of models.entries()) {
    if (models.findIndex((other) => other.model === model) < index) problems.push(`models/${index} repeats the model ${model}.`);
  }
  return [...problems, ...headerProblems(entry)];
}

/** Returns the remedy for a reasoning effort that is not among the supported ones. */
export function effortAdvice(efforts: readonly string[]): string {
  return efforts.length === 0 ? "Remove it." : `Use one of ${efforts.join(", ")}.`;
}

function headerProblems({ api, apiKey, headers = {}, secretHeaders = {} }: EnsembleAgent): string[] {
  const used = new Set(apiKey === undefined ? [] : [PROVIDERS[api].keyHeader]);
  return Object.entries({ headers, secretHeaders }).flatMap(([field, values]) =>
    Object.entries(values).flatMap(([name, value]) => {
      const header = `${field} has the header ${JSON.stringify(name)}`;
      if (!isHeader(name, value)) return [`${header}, whose name or value has a character that HTTP does not allow.`];
      if (RESERVED_HEADERS.test(name)) return [`${header}, which the gateway sets itself.`];
      if (used.has(name.toLowerCase())) return [`${header}, which apiKey or another header sets already.`];
      used.add(name.toLowerCase());
      return [];
    }),
  );
}
