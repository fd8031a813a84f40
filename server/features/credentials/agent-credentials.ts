import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { headerSecrets, passesSubscription, SUBSCRIPTION_VARIABLE } from "../../agents/entry-secrets.ts";
import { readHomeFile } from "../../agents/home/home-files.ts";
import { hasModelKey } from "../../agents/home/home-plan.ts";
import { secretsOfSignIn } from "../../agents/home/refreshed-tokens.ts";
import { isModelKey } from "../../agents/known-agents.ts";
import { AgentError } from "../../agents/runtime/agent-runtime.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { SealedSecretError } from "../../core/security/sealed-secrets.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import type { LaunchSettingsSource, StartingSession } from "../../sessions/agent/launch-settings.ts";
import { isUntrusted } from "../../sessions/session-kinds.ts";
import { listFiles } from "../../sessions/sign-ins/sign-in-home.ts";
import type { Credentials } from "./credentials.ts";
import type { PersonalCredentials, PersonalSecrets } from "./personal-credentials.ts";
import type { SignInStore } from "./sign-in-store.ts";

const SHARED_SUBSCRIPTION = `${SUBSCRIPTION_VARIABLE} is a subscription, which serves only its owner. Store yours as a personal key, or give the agent an API key in its place. Automations, rooms and integrations need that key.`;

export interface AgentCredentialsOptions {
  readonly credentials: Pick<Credentials, "find">;
  readonly personal: Pick<PersonalCredentials, "use">;
  readonly signIns: Pick<SignInStore, "folderOfGateway">;
  /** The only tenant that the sign-ins of the gateway serve; null on a team's server. */
  readonly developerTenant: string | null;
  /** Returns what a session uses of its creator, and makes it personal. Null if it uses nothing of theirs. */
  readonly claim: (starting: StartingSession) => Promise<PersonalSecrets | null>;
  readonly catalogue: Pick<AgentCatalogue, "entries" | "credentials" | "apiKey" | "headerCredentials" | "secrets">;
}

/** Creates the source of the credentials and the sign-in that an agent receives: those of the session's creator, else the shared keys. */
export function agentCredentials({ credentials, personal, signIns, claim, ...options }: AgentCredentialsOptions): LaunchSettingsSource {
  return async (starting) => {
    const { tenantId, session, tenantCatalogue } = starting;
    const catalogue = tenantCatalogue ?? options.catalogue;
    const { agentType } = session;
    // The tenant chooses where its own agents send a key, so they receive neither one of a member nor a stored sign-in.
    const own = tenantCatalogue ? null : await claim(starting);
    if (starting.isTerminal) return { isPersonal: own !== null };
    const tried = new Map(Object.entries(starting.trial?.secrets ?? {}));
    const find = (name: string) => {
      const triedValue = tried.get(name);
      if (triedValue !== undefined) return triedValue;
      const credential = own?.credentials.find((one) => one.name === name);
      const value = credential === undefined ? credentials.find(tenantId, name) : personal.use(tenantId, credential);
      return value.catch((error: unknown) => unreadable(name, error));
    };
    const keyName = catalogue.apiKey(agentType);
    const apiKey = keyName === null ? null : await find(keyName);
    // An empty value replaces that of the entry.
    const environment: Record<string, string> = Object.fromEntries((own?.withheld ?? []).map((name) => [name, ""]));
    const isDeveloper = tenantId === options.developerTenant;
    const replacesToken = Object.hasOwn(environment, SUBSCRIPTION_VARIABLE) || own?.modelKeys.includes(SUBSCRIPTION_VARIABLE);
    if (!isDeveloper && !replacesToken && passesSubscription(catalogue.entries.get(agentType), process.env)) {
      if (starting.deletesIn === undefined) throw unavailable(SHARED_SUBSCRIPTION);
      environment[SUBSCRIPTION_VARIABLE] = "";
    }
    for (const name of [...catalogue.credentials(agentType), ...(own?.modelKeys ?? [])]) {
      if (Object.hasOwn(environment, name) || (isUntrusted(session) && !isModelKey(name))) continue;
      const value = await find(name);
      // The session whose conversations the agent deletes may have had a personal one.
      if (value === null && typeof starting.deletesIn === "object") continue;
      if (value === null) throw unavailable(`The agent needs the credential ${name}, which does not exist. Store it, and try again.`);
      environment[name] = value;
    }
    const headerCredentials: Record<string, string> = {};
    for (const name of catalogue.headerCredentials(agentType)) {
      const value = await find(name);
      if (value !== null) headerCredentials[name] = value;
    }
    const takesGateways = isDeveloper && !tenantCatalogue && !hasModelKey(environment);
    const signInFolder = own?.signIn?.folder ?? (takesGateways ? await signIns.folderOfGateway(tenantId, agentType) : undefined);
    const received = [
      ...Object.values(environment).filter((value) => value !== ""),
      ...headerSecrets({}, Object.values(headerCredentials)),
      ...(apiKey === null ? [] : [apiKey]),
      ...(signInFolder === undefined ? [] : await signInSecrets(signInFolder)),
    ];
    return {
      environment,
      apiKey,
      headerCredentials,
      signInFolder,
      isPersonal: own !== null,
      ...(!isDeveloper && session.credentialScope === "shared" && { needsKey: true }),
      secrets: [...received, ...catalogue.secrets(agentType)],
    };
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

/** Returns the tokens in the files of a stored sign-in, so that sessions do not show them. */
export async function signInSecrets(folder: string): Promise<string[]> {
  const paths = (await listFiles(folder).catch(nullIfMissing)) ?? [];
  return (await Promise.all(paths.map((path) => readHomeFile(folder, path)))).flatMap((text) => secretsOfSignIn(text ?? ""));
}
