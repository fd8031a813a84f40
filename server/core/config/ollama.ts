import type { Variables } from "./variables.ts";

const PORT = "11434";
/** Variables that take precedence over a local server. */
const OTHERS = ["AGENTS_FILE", "ANTHROPIC_API_KEY", "OPENAI_API_KEY"] as const;

/**
 * Reads `OLLAMA_HOST`, in the forms that Ollama itself accepts. Returns the server's address; null if the gateway does not use it.
 * Nothing is sent to the usual address unless the variable names it.
 */
export function readOllama(env: Variables, problems: string[]): string | null {
  const host = env["OLLAMA_HOST"];
  if (!host || OTHERS.some((name) => env[name])) return null;
  const hasScheme = /^https?:\/\//.test(host);
  const text = hasScheme ? host : `http://${host.startsWith(":") ? `127.0.0.1${host}` : host}`;
  if (!URL.canParse(text)) {
    problems.push("OLLAMA_HOST: must be an address like 127.0.0.1:11434.");
    return null;
  }
  const url = new URL(text);
  // The address on which a server listens, not one to connect to.
  if (url.hostname === "0.0.0.0" || url.hostname === "[::]") url.hostname = "127.0.0.1";
  if (url.port === "" && !hasScheme) url.port = PORT;
  return url.origin;
}
