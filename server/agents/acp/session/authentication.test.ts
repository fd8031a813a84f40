import { type ClientContext, RequestError } from "@agentclientprotocol/sdk";
import { expect, test } from "vitest";
import type { AcpAgent } from "../../../../generated/gateway/types.ts";
import { folderWith } from "../../home/testing/folder-with.ts";
import { knownAgentNamed } from "../../known-agents.ts";
import { PromptFailure } from "../agent-prompts.ts";
import { Authentication, keyRemedy, readAccountReport } from "./authentication.ts";

const ENTRY: AcpAgent = { runtime: "acp", command: "agent", credentials: ["MY_KEY"] };

function authenticationOf(name: string, entry = ENTRY, sharedHomeEnvironment?: Record<string, string>, version = "0.117.1") {
  const requests: unknown[] = [];
  const agent = { request: async (_: string, params: unknown) => void requests.push(params) } as unknown as ClientContext;
  const accounts: unknown[] = [];
  const isAtLeast = (oldest = "") => version >= oldest;
  const setup = { known: knownAgentNamed(name), accountChanged: (account: unknown) => void accounts.push(account), isAtLeast };
  const [environment, sharesHome] = [sharedHomeEnvironment ?? {}, sharedHomeEnvironment !== undefined];
  return { authentication: new Authentication({ agent, entry, setup, environment, sharesHome }), requests, accounts };
}

test.each([
  new RequestError(401, "{}"),
  new RequestError(400, "API key not valid. Please pass a valid API key."),
  RequestError.internalError(undefined, "Invalid API key."),
  RequestError.authRequired(),
])("the error $message names the key to check", async (error) => {
  const rejected = authenticationOf("other").authentication.run(() => Promise.reject(error));
  await expect(rejected).rejects.toThrow("The agent's provider rejects its key. Check the credential MY_KEY");
});

test("the sign-in of an agent's own terminal is not suggested as authMethod", () => {
  const { authentication } = authenticationOf("copilot");
  authentication.offered = ["copilot-login"];
  expect(authentication.keyError().message).toBe(
    "The agent's provider rejects its key. Check the credential MY_KEY, or sign in with the agent's own program.",
  );
});

const CLAUDE_KEY = { ANTHROPIC_API_KEY: "made-up" };
const KEY_STATUS = { kind: "api_key", label: "Key", detail: "ANTHROPIC_API_KEY" };
const statusUpdate = (authStatus: object) => ({ method: "_auth/status_update", params: { authStatus } });

test("Claude Code stops checking its sign-in once it reports the key of its environment, which stays its account", () => {
  const { authentication, requests, accounts } = authenticationOf("claude", ENTRY, CLAUDE_KEY);
  for (const status of [KEY_STATUS, { kind: "gateway", label: "Gateway" }]) authentication.notified(statusUpdate(status));
  expect([requests, accounts]).toEqual([[{ methodId: "gateway" }], [{ signedIn: true, method: "Key" }]]);
});

test.each([
  ["a subscription", { kind: "account" }, CLAUDE_KEY, undefined],
  ["apiKeyHelper", { ...KEY_STATUS, detail: "API key helper" }, CLAUDE_KEY, undefined],
  ["a key in its settings", KEY_STATUS, {}, undefined],
  ["an older adapter", KEY_STATUS, CLAUDE_KEY, "0.116.0"],
])("Claude Code keeps checking its sign-in with %s", (_, status, environment, version) => {
  const { authentication, requests, accounts } = authenticationOf("claude", ENTRY, environment, version);
  for (const each of [status, { kind: "none" }]) authentication.notified(statusUpdate(each));
  expect([requests, accounts.at(-1)]).toEqual([[], { signedIn: false }]);
});

test("other errors stay unchanged", async () => {
  const error = RequestError.internalError(undefined, "Overloaded");
  await expect(authenticationOf("other").authentication.run(() => Promise.reject(error))).rejects.toBe(error);
});

test("a session never starts a sign-in that needs a person", async () => {
  const { authentication, requests } = authenticationOf("gemini", { ...ENTRY, authMethod: "oauth-personal" });
  authentication.offered = ["oauth-personal"];
  await expect(authentication.run(() => Promise.reject(RequestError.authRequired()))).rejects.toThrow("agents sign-in");
  expect(requests).toEqual([]);
  authentication.printed("Please visit the following URL to authorize the application:");
  await expect(authentication.blocked).rejects.toThrow("not signed in");
});

test("an agent with its own provider authenticates for its first session, but not when that provider rejects the key", async () => {
  const { authentication, requests } = authenticationOf("codex", { ...ENTRY, authMethod: "api-key" });
  authentication.offered = ["api-key"];
  authentication.notified({ method: "_auth/status_update", params: { authStatus: { kind: "gateway" } } });
  await authentication.runPrompt(async () => (requests.length === 0 ? Promise.reject(RequestError.authRequired()) : undefined));
  await expect(authentication.run(() => Promise.reject(RequestError.authRequired()))).rejects.toThrow("rejects its key");
  expect(requests).toEqual([{ methodId: "api-key" }]);
});

test.each([
  ["", "https://api.openai.com/v1"],
  ['openai_base_url = "http://a"', "http://a"],
  ['model_provider = "b"\n[model_providers.b]\nbase_url = "http://b"\nrequires_openai_auth = true', "http://b"],
  ['forced_login_method = "chatgpt"', undefined],
])("Codex in the user's home, with the settings %j, gets its key for %s without storing it", async (text, baseUrl) => {
  const env = { HOME: await folderWith({ ".codex/config.toml": text }), OPENAI_API_KEY: "made-up" };
  const { authentication, requests } = authenticationOf("codex", { ...ENTRY, authMethod: "api-key" }, env);
  authentication.offered = ["api-key"];
  await authentication.run(async () => (requests.length === 0 ? Promise.reject(RequestError.authRequired()) : undefined));
  const inMemory = { methodId: "gateway", _meta: { gateway: { baseUrl, headers: { Authorization: "Bearer made-up" } } } };
  expect(requests).toMatchObject([baseUrl === undefined ? { methodId: "api-key" } : inMemory]);
});

test("a sign-in that starts before a wrapped program has announced its name ends the start", async () => {
  const { authentication } = authenticationOf("");
  authentication.printed("Please visit the following URL to authorize the application:");
  await expect(authentication.blocked).rejects.toThrow("not signed in");
});

test("the remedy names a variable that is not set", () => {
  const entry: AcpAgent = { runtime: "acp", command: "agent", passEnv: ["HTTPS_PROXY", "SOME_API_KEY"] };
  const problem = { isSignedOut: false, canSignIn: true, offered: [] };
  expect(keyRemedy(entry, problem, {})).toContain("Set the gateway's variable SOME_API_KEY, or");
  expect(keyRemedy(entry, { ...problem, isPersonal: true }, { SOME_API_KEY: "x" })).toContain("Replace yours");
  expect(keyRemedy(entry, problem, { SOME_API_KEY: "x" })).toContain("Check the gateway's variable SOME_API_KEY, or");
});

test("a prompt is cancelled when its key was rejected three times in a row", () => {
  let cancels = 0;
  const failure = new PromptFailure({ known: () => knownAgentNamed("claude"), cancel: () => cancels++, clean: String });
  const retry = (status: number) =>
    failure.notified({ method: "_claude/sdkMessage", params: { message: { subtype: "api_retry", error_status: status } } });
  for (const status of [401, 401, 529]) retry(status);
  failure.notified({ method: "session/update", params: { update: { content: { text: "Hello" } } } });
  for (const status of [401, 401]) retry(status);
  expect([cancels, failure.isKeyRejected]).toEqual([0, false]);
  retry(401);
  expect([cancels, failure.isKeyRejected]).toEqual([1, true]);
});

test("a failure shows the provider's message without secrets, and is classified by its code", () => {
  const clean = (text: string) => text.replace('se"cret', "[redacted]");
  const failure = new PromptFailure({ known: () => knownAgentNamed("codex"), cancel: () => undefined, clean });
  const chunk = { content: { text: JSON.stringify({ error: { code: "insufficient_quota", message: 'Top up se"cret.' } }) } };
  expect(failure.shown(chunk)).toBe(chunk);
  for (const update of [{ _meta: { codex: { threadStatus: { type: "systemError" } } } }, chunk])
    failure.notified({ method: "session/update", params: { update } });
  const text = "Top up [redacted].";
  expect([failure.reason, failure.shown(chunk), failure.lacksCredits]).toEqual([text, { content: { text } }, true]);
});

test("the text after a notification of failure is its reason", () => {
  const failure = new PromptFailure({ known: () => knownAgentNamed("codex"), cancel: () => undefined, clean: String });
  const update = (update: object) => failure.notified({ method: "session/update", params: { update } });
  update({ content: { text: "An invalid API key looks like this." } });
  expect([failure.reason, failure.isKeyRejected]).toEqual([null, false]);
  update({ _meta: { codex: { threadStatus: { type: "systemError" } } } });
  update({ content: { text: "Missing environment variable: `MY_KEY`." } });
  expect([failure.reason, failure.isKeyRejected]).toEqual(["Missing environment variable: `MY_KEY`.", true]);
});

test.each([
  [
    { state: "authenticated", accounts: [{ label: "Old" }, { label: "Plus", active: true }] },
    { signedIn: true, method: "Plus" },
  ],
  [{ state: "unauthenticated" }, { signedIn: false }],
  [{ state: "not_required" }, undefined],
])("the status %j is read", (params, account) => {
  expect(readAccountReport({ method: "auth/status_update", params })).toEqual({ account });
});
