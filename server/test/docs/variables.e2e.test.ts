import { expect, test } from "vitest";
import { readConfig } from "../../core/config/environment.ts";
import { VARIABLES } from "../../core/config/variable-definitions.ts";
import type { Env } from "../../core/config/variables.ts";
import { Page } from "./page.ts";

const ACCOUNTS = { NODE_ENV: "production", PUBLIC_URL: "https://a.example" };
/** An environment that turns on the parts whose variables are not read otherwise. */
const COMPLETE: Env = {
  ...ACCOUNTS,
  SMTP_URL: "smtps://mail.example.com",
  OLLAMA_HOST: "127.0.0.1",
  OBJECTS_URL: "s3://bucket",
  DATABASE_URL: "postgres://db.example.com/diminuendo",
  FILES_DIR: "files",
  PEER_KEY: "k".repeat(32),
};
/** The variables of a provider are read only if it is selected. */
const ASSISTANTS: Env[] = [
  {},
  { ANTHROPIC_API_KEY: "k" },
  { ASSISTANT_PROVIDER: "openai", OPENAI_API_KEY: "k" },
  { ASSISTANT_PROVIDER: "gemini", GOOGLE_GENERATIVE_AI_API_KEY: "k" },
  { ASSISTANT_PROVIDER: "azure", AZURE_OPENAI_API_KEY: "k", AZURE_OPENAI_ENDPOINT: "https://b.example" },
  { ASSISTANT_PROVIDER: "openrouter", OPENROUTER_API_KEY: "k" },
];

test("exactly the defined variables are read", () => {
  const names = new Set<string>();
  const get = (env: Env, name: string) => {
    // docs/operate/monitoring.md lists the other variables of OpenTelemetry.
    if (!name.startsWith("OTEL_") || name in VARIABLES) names.add(name.replace(/^\w+_proxy$/, (lower) => lower.toUpperCase()));
    return env[name];
  };
  for (const assistant of ASSISTANTS) readConfig(new Proxy({ ...COMPLETE, ...assistant }, { get }));
  expect([...names].sort()).toEqual(Object.keys(VARIABLES).sort());
});

test("setting a variable to its default changes nothing", () => {
  for (const [name, variable] of Object.entries(VARIABLES)) {
    if (variable.default !== undefined) expect(readConfig({ ...COMPLETE, [name]: variable.default }), name).toEqual(readConfig(COMPLETE));
  }
});

test("defaults that depend on the mode are as described", () => {
  const [dev, production] = [readConfig({}), readConfig(ACCOUNTS)];
  expect(VARIABLES.HOST.ifUnset).toBe(`${dev.host} in dev mode, else ${production.host}`);
  expect(VARIABLES.CREDIT_GRANTS.ifUnset).toBe(`\`${dev.creditGrants}\` in dev mode, else \`${production.creditGrants}\``);
  expect([dev.devMode, production.devMode]).toEqual([true, false]);
});

test.each([
  ["LOG_LEVEL", 7],
  ["AUTO_JOIN_ROLE", 1],
] as const)("the values in the description of %s are valid", (name, count) => {
  const values = [...VARIABLES[name].about.matchAll(/`([^`]+)`/g)].map(([, value = ""]) => value);
  expect(values).toHaveLength(count);
  for (const value of values) expect(() => readConfig({ [name]: value })).not.toThrow();
});

/** Parses the assignments of a shell command or an environment file. */
function assignmentsIn(text: string): Env {
  return Object.fromEntries([...text.matchAll(/([A-Z_]+)=(\S+)/g)].map(([, name = "", value]) => [name, value]));
}

test("the manual's variables for production are complete", async () => {
  const external = assignmentsIn((await Page.read("docs/operate/sign-in.md")).block("sh", "NODE_ENV=production AUTH_URL"));
  expect(readConfig(external)).toMatchObject({
    devMode: false,
    authUrl: external["AUTH_URL"],
    allowedOrigins: [external["ALLOWED_ORIGINS"]],
  });
});
