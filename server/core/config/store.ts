import { SCALARS } from "../../../generated/concordance/scalars.ts";
import { followCertificates, pemProblem } from "../../../packages/network/pem.ts";
import { type Variables, valueOrDefault } from "./variables.ts";

/** Configuration of the connection to the configuration store. */
export interface StoreConfig {
  /** Addresses, key and authorities of the configuration store; null to start an embedded one. With TLS, addresses begin with `https://`. */
  concordance: { addresses: readonly string[]; apiKey: string; ca?: () => string } | null;
  /**
   * Read-only key of the store. The gateway does not use it, but checks that it differs from the full key, as both can be set in the same
   * environment.
   */
  concordanceAgentKey: string | null;
}

/** All keys of Concordance in dev mode, including the read-only one. */
const DEV_KEYS: ReadonlySet<string> = new Set(["dev", "dev-agent"]);
const ADDRESS = new RegExp(SCALARS.Address.pattern);

/** Reads `CONCORDANCE_*`. */
export function readStore(env: Variables, devMode: boolean, problems: string[]): StoreConfig {
  const store = concordance(env, problems);
  const agentKey = env["CONCORDANCE_AGENT_API_KEY"] || null;
  if (!devMode && store !== null && DEV_KEYS.has(store.apiKey)) {
    problems.push("CONCORDANCE_API_KEY: is missing or a development key. Set it to the full key of the store at CONCORDANCE_URL.");
  }
  if (!devMode && agentKey !== null && DEV_KEYS.has(agentKey)) {
    problems.push("CONCORDANCE_AGENT_API_KEY: is a development key. Set it to the read-only key of the store.");
  }
  if (store !== null && store.apiKey === agentKey) {
    problems.push("CONCORDANCE_AGENT_API_KEY: must not be the full key. Set it to the read-only key of the store.");
  }
  return { concordance: store, concordanceAgentKey: agentKey };
}

function concordance(env: Variables, problems: string[]): StoreConfig["concordance"] {
  const text = env["CONCORDANCE_URL"];
  const apiKey = valueOrDefault(env, "CONCORDANCE_API_KEY");
  const caFile = env["CONCORDANCE_TLS_CA"];
  if (!text) return null;
  const addresses = text.split(",").map((url) =>
    url
      .trim()
      .replace(/^https?:\/\//i, "")
      .replace(/\/$/, ""),
  );
  for (const address of addresses) {
    const port = Number(address.slice(address.lastIndexOf(":") + 1));
    if (ADDRESS.test(address) && port > 0 && port <= 65535) continue;
    problems.push(
      `CONCORDANCE_URL: "${address.replace(/^.*@/, "…@")}" is not the address of a node. Use the form http://node1.example:4100, and separate several with commas.`,
    );
  }
  if (!/^[!-~]+$/.test(apiKey)) problems.push("CONCORDANCE_API_KEY: must contain only printable ASCII characters without spaces.");
  const ca = authorities(caFile, problems);
  const isSecure = ca !== null || /https:\/\//i.test(text);
  if (isSecure && /http:\/\//i.test(text)) {
    problems.push("CONCORDANCE_URL: http:// cannot be combined with https:// or CONCORDANCE_TLS_CA. Use https:// for all nodes.");
  }
  return { addresses: [...new Set(addresses)].map((address) => (isSecure ? `https://${address}` : address)), apiKey, ...(ca && { ca }) };
}

function authorities(file: string | undefined, problems: string[]): (() => string) | null {
  try {
    return file ? followCertificates(file) : null;
  } catch (error) {
    problems.push(`CONCORDANCE_TLS_CA: the file ${pemProblem(error)}.`);
    return null;
  }
}
