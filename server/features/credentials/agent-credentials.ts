import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { AgentError } from "../../agents/runtime/agent-runtime.ts";
import { headerSecrets } from "../../agents/secret-variables.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { SealedSecretError } from "../../core/security/sealed-secrets.ts";
import type { ProvisionSource } from "../../sessions/agent/provisions.ts";
import type { Credentials } from "./credentials.ts";

/** Creates the source of the credentials that an agent receives when it starts. */
export function agentCredentials(
  credentials: Pick<Credentials, "find">,
  catalogue: Pick<AgentCatalogue, "credentials" | "apiKey" | "headerCredentials" | "secrets">,
): ProvisionSource {
  return async ({ tenantId, session: { agentType } }) => {
    const find = (name: string) => credentials.find(tenantId, name).catch((error: unknown) => unreadable(name, error));
    const keyName = catalogue.apiKey(agentType);
    const apiKey = keyName === null ? null : await find(keyName);
    const environment: Record<string, string> = {};
    for (const name of catalogue.credentials(agentType)) {
      const value = await find(name);
      if (value === null) throw unavailable(`The agent needs the credential ${name}, which does not exist. Store it, and try again.`);
      environment[name] = value;
    }
    const headerCredentials: Record<string, string> = {};
    for (const name of catalogue.headerCredentials(agentType)) {
      const value = await find(name);
      if (value !== null) headerCredentials[name] = value;
    }
    const received = [
      ...Object.values(environment),
      ...headerSecrets({}, Object.values(headerCredentials)),
      ...(apiKey === null ? [] : [apiKey]),
    ];
    return { environment, apiKey, headerCredentials, secrets: [...received, ...catalogue.secrets(agentType)] };
  };
}

/** @throws AgentError */
function unreadable(name: string, error: unknown): never {
  if (error instanceof SealedSecretError) throw unavailable(error.message);
  if (error instanceof GatewayError) throw unavailable(`The agent needs the credential ${name}, which cannot be read. ${error.message}`);
  throw error;
}

function unavailable(message: string): AgentError {
  return new AgentError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
}
