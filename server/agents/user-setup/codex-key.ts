import { readFile } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import type { AuthenticateRequest } from "@agentclientprotocol/sdk";
import { type Fields, fieldsAt, fieldsOf } from "../../core/util/objects.ts";
import type { Environment } from "../process/process-environment.ts";
import { merge, parseConfig } from "../sandbox/keys/config-fields.ts";

const DEFAULT_URL = "https://api.openai.com/v1";

/**
 * Returns the request that gives Codex its key for one process. The method `api-key` of its adapter would store the key as the user's
 * sign-in, while `gateway` keeps it in memory. Returns undefined if Codex would reject `api-key`: it then stores nothing, and explains why.
 *
 * @param env the agent's environment
 */
export async function codexKeyRequest(env: Readonly<Environment>): Promise<AuthenticateRequest | undefined> {
  const key = env["CODEX_API_KEY"]?.trim() || env["OPENAI_API_KEY"]?.trim();
  const config = await readCodexConfig(env);
  if (!key || config["forced_login_method"] === "chatgpt") return undefined;
  const provider = fieldsAt(config, "model_providers", String(env["MODEL_PROVIDER"] ?? config["model_provider"]));
  const baseUrl = provider["base_url"] || config["openai_base_url"] || env["OPENAI_BASE_URL"] || DEFAULT_URL;
  const variables = { "OpenAI-Organization": "OPENAI_ORGANIZATION", "OpenAI-Project": "OPENAI_PROJECT" };
  const named = Object.entries(merge(variables, fieldsOf(provider["env_http_headers"])));
  const given = Object.fromEntries(named.flatMap(([header, name]) => (env[String(name)] ? [[header, env[String(name)]]] : [])));
  const headers = { ...fieldsOf(provider["http_headers"]), ...given, Authorization: `Bearer ${key}` };
  return { methodId: "gateway", _meta: { gateway: { baseUrl, headers, providerName: provider["name"] ?? "OpenAI" } } };
}

/** Merges the settings of the system, the user, the adapter and the company. */
async function readCodexConfig(env: Readonly<Environment>): Promise<Fields> {
  const read = async (path: string) => (await parseConfig(await readFile(path, "utf8").catch(() => ""), path)) ?? {};
  const ofUser = join(env["CODEX_HOME"] || join(env["HOME"] ?? homedir(), ".codex"), "config.toml");
  const given = (await parseConfig(env["CODEX_CONFIG"] || "{}")) ?? {};
  const layers = [await read("/etc/codex/config.toml"), await read(ofUser), given, await read("/etc/codex/managed_config.toml")];
  const config = layers.reduce(merge, {});
  return merge(config, fieldsAt(config, "profiles", String(config["profile"])));
}
