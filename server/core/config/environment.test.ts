import * as fc from "fast-check";
import { expect, test } from "vitest";
import { ROLES } from "../../../generated/gateway/permissions.ts";
import { currentSample } from "../../../scripts/test/sample.ts";
import { type Config, ConfigError, readConfig } from "./environment.ts";

type Env = Record<string, string>;

const PRODUCTION = { NODE_ENV: "production", AUTH_URL: "https://login.example.com" };
/** All variables, with values that are valid in most environments. */
const FINE: Record<string, readonly string[]> = {
  NODE_ENV: ["production", "development"],
  PORT: ["0", "8080", "65535"],
  HOST: ["127.0.0.1", "::1", "[::1]", "localhost"],
  DATA_DIR: ["/data"],
  DEV_MODE: ["true", "false"],
  AUTH_URL: ["https://login.example.com"],
  AUTH_AUDIENCE: ["diminuendo", "*"],
  JWKS_URL: ["https://login.example.com/keys"],
  AUTH_TENANT_CLAIM: ["https://acme.example/tenant"],
  AUTH_EMAIL_CLAIM: ["upn"],
  AUTH_TENANT: ["acme"],
  AUTO_JOIN_ROLE: ["none", ...ROLES],
  ALLOWED_ORIGINS: ["https://a.example", "https://a.example,https://b.example"],
  TRUSTED_PROXIES: ["127.0.0.1", "10.0.0.0/8,fd00::/8"],
  PUBLIC_URL: ["https://gw.example", "https://example.com/gateway"],
  PODIUM_URL: ["http://127.0.0.1:5082", "https://podium.example/api"],
  SMTP_URL: ["smtp://mail.example.com", "smtps://user:password@mail.example.com:465"],
  MAIL_FROM: ["Agents <agents@example.com>"],
  AGENTS_FILE: ["agents.json"],
  CONCORDANCE_URL: ["http://127.0.0.1:4100", "http://node1.example:4100,http://[::1]:4101"],
  CONCORDANCE_API_KEY: ["a-key-of-our-own"],
  CONCORDANCE_AGENT_API_KEY: ["a-key-for-agents"],
  LOG_LEVEL: ["trace", "silent"],
  OTEL_EXPORTER_OTLP_ENDPOINT: ["http://localhost:4318"],
  OTEL_SERVICE_NAME: ["gateway"],
};
const VARIABLES = Object.keys(FINE);

/** Returns the problems of an environment. */
function problemsOf(env: Env): readonly string[] {
  try {
    readConfig(env);
  } catch (error) {
    if (error instanceof ConfigError) return error.problems;
    throw error;
  }
  return [];
}

test.each(["0", "1.5", "1000000"])("%s is rejected as a number of agents or rooms", (value) => {
  expect(() => readConfig({ MAX_RUNNING_AGENTS: value })).toThrow("MAX_RUNNING_AGENTS: must be");
  expect(() => readConfig({ ROOMS_PER_HOUR: value })).toThrow("ROOMS_PER_HOUR: must be");
});

test("an empty environment starts dev mode on a loopback address", () => {
  expect(readConfig({})).toEqual({
    cluster: null,
    role: "all",
    workerLabels: [],
    creditGrants: "tenant",
    drainTime: 600_000,
    drainDelay: 3000,
    maxRunningAgents: null,
    port: 8080,
    host: "127.0.0.1",
    dataDir: "./data",
    dataSync: "commit",
    devMode: true,
    checksUser: true,
    ownerOnly: false,
    authUrl: null,
    jwksUrl: null,
    authAudience: null,
    authTenantClaim: "tenant_id",
    authEmailClaim: "email",
    authTenant: null,
    authTenants: "*",
    namedIssuers: [],
    authClientId: null,
    authScope: "openid profile email",
    autoJoinRole: "member",
    builtinIdentity: null,
    email: null,
    allowedOrigins: [],
    trustedProxies: [],
    publicUrl: null,
    previewDomain: null,
    readLimit: null,
    writeLimit: null,
    expensiveLimit: null,
    agentsFile: null,
    podium: null,
    sandbox: { mode: "off", command: null, settings: { read: [], processes: 1024, memory: "4GiB" }, changed: [] },
    roomsFile: null,
    roomsPerHour: 100,
    assistantSources: [],
    choosesAssistant: false,
    embedding: null,
    encryptionKeys: [],
    lostEncryptionKeys: [],
    integrationNetworks: ["127.0.0.0/8", "::1"],
    webhookNetworks: ["127.0.0.0/8", "::1"],
    repositoryRoots: [],
    operators: null,
    concordance: null,
    concordanceAgentKey: null,
    logLevel: "info",
    otlp: null,
    unusedOtelVariables: [],
    serviceName: "diminuendo",
    reminderMs: 30_000,
    bucket: null,
    maxFileQuota: null,
  });
});

test("production mode requires tokens and listens on all interfaces", () => {
  expect(readConfig(PRODUCTION)).toEqual({
    ...readConfig({}),
    sandbox: { ...readConfig({}).sandbox, mode: "auto" },
    creditGrants: "operator",
    integrationNetworks: [],
    webhookNetworks: [],
    devMode: false,
    checksUser: false,
    host: "0.0.0.0",
    authUrl: PRODUCTION.AUTH_URL,
  });
});

test.each<[Env, Partial<Config>]>([
  [{ PORT: "0" }, { port: 0 }],
  [{ PORT: "1" }, { port: 1 }],
  [{ PORT: "65535" }, { port: 65535 }],
  [{ HOST: "localhost" }, { host: "localhost" }],
  [{ HOST: "127.0.0.53" }, { host: "127.0.0.53" }],
  [{ HOST: "::1" }, { host: "::1" }],
  [{ HOST: "[::1]" }, { host: "::1" }],
  [{ DATA_DIR: "/var/lib/with space" }, { dataDir: "/var/lib/with space" }],
  [{ DEV_MODE: "true" }, { devMode: true }],
  [{ DEV_MODE: "1" }, { devMode: true }],
  [{ NODE_ENV: "development" }, { devMode: true }],
  [{ AUTH_AUDIENCE: "diminuendo" }, { authAudience: ["diminuendo"] }],
  [{ AUTH_AUDIENCE: "web, cli" }, { authAudience: ["web, cli", "web", "cli"] }],
  [{ AUTH_AUDIENCE: "*" }, { authAudience: "*" }],
  [{ JWKS_URL: "http://127.0.0.1:9000/keys" }, { jwksUrl: "http://127.0.0.1:9000/keys" }],
  [
    { AUTH_TENANT_CLAIM: "https://acme.example/tenant", AUTH_EMAIL_CLAIM: "upn" },
    { authTenantClaim: "https://acme.example/tenant", authEmailClaim: "upn" },
  ],
  [{ AUTH_TENANT: "acme" }, { authTenant: "acme" }],
  [{ AUTO_JOIN_ROLE: "viewer" }, { autoJoinRole: "viewer" }],
  [{ AUTO_JOIN_ROLE: "owner" }, { autoJoinRole: "owner" }],
  [{ AUTO_JOIN_ROLE: "none" }, { autoJoinRole: null }],
  [{ ALLOWED_ORIGINS: "https://app.example.com" }, { allowedOrigins: ["https://app.example.com"] }],
  [
    { ALLOWED_ORIGINS: " https://a.example , http://localhost:3000 ,, " },
    { allowedOrigins: ["https://a.example", "http://localhost:3000"] },
  ],
  [
    { RATE_LIMIT_READ: "600", RATE_LIMIT_EXPENSIVE: "1" },
    { readLimit: 600, expensiveLimit: 1 },
  ],
  [
    { DRAIN_TIME: "86400000", DRAIN_DELAY: "0" },
    { drainTime: 86_400_000, drainDelay: 0 },
  ],
  [{ TRUSTED_PROXIES: "127.0.0.1, ::1 ,10.0.0.0/8," }, { trustedProxies: ["127.0.0.1", "::1", "10.0.0.0/8"] }],
  [{ PUBLIC_URL: "https://example.com/gateway/" }, { publicUrl: "https://example.com/gateway/" }],
  [
    { PUBLIC_URL: "https://example.com:8443/gateway", SMTP_URL: "smtp://mail.example.com" },
    {
      publicUrl: "https://example.com:8443/gateway",
      email: { smtpUrl: "smtp://mail.example.com", from: "Diminuendo <no-reply@example.com>" },
    },
  ],
  [{ MAIL_FROM: "agents@example.com" }, {}],
  [{ AGENTS_FILE: "agents.json" }, { agentsFile: "agents.json" }],
  [{ PODIUM_URL: "http://127.0.0.1:5082" }, { podium: { url: "http://127.0.0.1:5082", apiKey: null } }],
  [
    { PODIUM_URL: "https://podium.example/api", PODIUM_API_KEY: "pod_1" },
    { podium: { url: "https://podium.example/api", apiKey: "pod_1" } },
  ],
  [{ PODIUM_API_KEY: "pod_1" }, {}],
  [{ CONCORDANCE_URL: "http://127.0.0.1:4100" }, { concordance: { addresses: ["127.0.0.1:4100"], apiKey: "dev" } }],
  [{ CONCORDANCE_URL: "HTTPS://a:1,b:2" }, { concordance: { addresses: ["https://a:1", "https://b:2"], apiKey: "dev" } }],
  [{ CONCORDANCE_URL: "127.0.0.1:1" }, { concordance: { addresses: ["127.0.0.1:1"], apiKey: "dev" } }],
  [
    { CONCORDANCE_URL: "http://n1.example:80/, HTTP://[::1]:65535 ,n1.example:80", CONCORDANCE_API_KEY: "own" },
    { concordance: { addresses: ["n1.example:80", "[::1]:65535"], apiKey: "own" } },
  ],
  // Without CONCORDANCE_URL, the keys are for a store that this gateway does not use.
  [{ CONCORDANCE_API_KEY: "own" }, {}],
  [{ CONCORDANCE_AGENT_API_KEY: "reader" }, { concordanceAgentKey: "reader" }],
  [{ LOG_LEVEL: "silent" }, { logLevel: "silent" }],
  [{ OTEL_SERVICE_NAME: "gateway-eu" }, { serviceName: "gateway-eu" }],
])("%j sets only these options", (env, said) => {
  expect(readConfig(env)).toEqual({ ...readConfig({}), ...said });
});

test.each<[Env, Partial<Config>]>([
  [{ NODE_ENV: "development", DEV_MODE: "false" }, {}],
  [{ NODE_ENV: "", DEV_MODE: "0" }, {}],
  [{ DEV_MODE: "false" }, {}],
  [{ HOST: "10.0.0.7" }, { host: "10.0.0.7" }],
  [{ HOST: "[::]" }, { host: "::" }],
  [{ HOST: "127.0.0.1" }, { host: "127.0.0.1" }],
  [
    { CONCORDANCE_URL: "http://n1.example:4100", CONCORDANCE_API_KEY: "own" },
    { concordance: { addresses: ["n1.example:4100"], apiKey: "own" } },
  ],
  [{ AUTH_URL: "http://127.0.0.1:9000/realms/one/" }, { authUrl: "http://127.0.0.1:9000/realms/one/" }],
])("outside of dev mode, %j sets only these options", (env, said) => {
  expect(readConfig({ ...PRODUCTION, ...env })).toEqual({ ...readConfig(PRODUCTION), ...said });
});

test.each(VARIABLES)("an empty %s counts as missing", (name) => {
  expect(readConfig({ [name]: "" })).toEqual(readConfig({}));
  if (name !== "NODE_ENV" && name !== "AUTH_URL") expect(readConfig({ ...PRODUCTION, [name]: "" })).toEqual(readConfig(PRODUCTION));
});

const BAD_PORT = "PORT: must be a number from 0 to 65535; 0 selects a free port.";
const BAD_ISSUER = "AUTH_URL: must be an http or https URL.";
const BAD_COLLECTOR = "OTEL_EXPORTER_OTLP_ENDPOINT: must be an http or https URL.";
const NO_ISSUER = "AUTH_URL: is missing. Set it to the issuer of your tokens, for instance https://login.example.com.";
const NO_URL =
  "PUBLIC_URL: is missing. Set it to the URL at which people reach the gateway, for instance https://agents.example.com. If they sign in elsewhere, set AUTH_URL to the issuer of their tokens.";
const PLAIN_URL = "PUBLIC_URL: must begin with https://, because people send their passwords to it. Only localhost may use http.";
const TRUSTING =
  "HOST: must be a loopback address in dev mode, which has no authentication. Use 127.0.0.1, or set DEV_MODE=false and AUTH_URL.";
const DEV_KEY = "CONCORDANCE_API_KEY: is missing or a development key. Set it to the full key of the store at CONCORDANCE_URL.";
const notANode = (address: string) =>
  `CONCORDANCE_URL: "${address.replace(/^.*@/, "…@")}" is not the address of a node. Use the form http://node1.example:4100, and separate several with commas.`;
const notAnOrigin = (origin: string) => `ALLOWED_ORIGINS: "${origin}" is not an origin. Write it like https://app.example.com.`;

const notARange = (range: string) =>
  `TRUSTED_PROXIES: "${range}" is not an address or a range of them. Write it like 10.0.0.7, 10.0.0.0/8 or fd00::/8.`;
const BAD_PUBLIC_URL = "PUBLIC_URL: must be an http or https URL with or without a path, like https://example.com/gateway.";

test.each<[Env, string]>([
  ...["localhost", "10.0.0.0/33", "10.0.0", "*", "[::1]", "10.0.0.1:80"].map((range): [Env, string] => [
    { TRUSTED_PROXIES: `127.0.0.1,${range}` },
    notARange(range),
  ]),
  ...["example.com", "/gateway", "ftp://example.com", "https://example.com/?a", "https://example.com/#a", "https://a@example.com"].map(
    (PUBLIC_URL): [Env, string] => [{ PUBLIC_URL }, BAD_PUBLIC_URL],
  ),
  [{ PODIUM_URL: "podium.example" }, "PODIUM_URL: must be an http or https URL."],
  [{ PODIUM_URL: "https://me@podium.example" }, "PODIUM_URL: must not contain a user name. Set PODIUM_API_KEY to the key."],
  ...["65536", "-1", "1.5", "http", "0x50", "1e3", " 80", "８０", "9".repeat(400)].map((PORT): [Env, string] => [{ PORT }, BAD_PORT]),
  ...["login.example.com", "ftp://login.example.com", "https://", "localhost:9000"].map((AUTH_URL): [Env, string] => [
    { AUTH_URL },
    BAD_ISSUER,
  ]),
  ...["nonsense", "localhost:4318", "grpc://localhost:4317", "http://"].map((url): [Env, string] => [
    { OTEL_EXPORTER_OTLP_ENDPOINT: url },
    BAD_COLLECTOR,
  ]),
  ...["Member", "two words", "x", "a".repeat(65)].map((role): [Env, string] => [
    { AUTO_JOIN_ROLE: role },
    `AUTO_JOIN_ROLE: must be ${ROLES.join(", ")}, a custom role with at least two characters, or none.`,
  ]),
  ...["INFO", "verbose", "constructor"].map((level): [Env, string] => [
    { LOG_LEVEL: level },
    "LOG_LEVEL: must be one of trace, debug, info, warn, error, fatal, silent.",
  ]),
  ...["*", "null", "app.example.com", "https://app.example.com/", "https://app.example.com:443", "file:///x"].map(
    (origin): [Env, string] => [{ ALLOWED_ORIGINS: `https://fine.example,${origin}` }, notAnOrigin(origin)],
  ),
  ...["0.0.0.0", "::", "10.0.0.1", "example.com", "localhost.example.com", "127.0.0.1.example.com", "1127.0.0.1"].map(
    (HOST): [Env, string] => [{ HOST }, TRUSTING],
  ),
  ...["n1.example", "n1.example:", "n1:0", "n1:65536", "n1:4e3", "ftp://n1:4100", "n1:4100/path", "a@n1:4100", "::1:4100", ""].map(
    (address): [Env, string] => [{ CONCORDANCE_URL: `http://fine:4100,${address}` }, notANode(address)],
  ),
  [
    { CONCORDANCE_URL: "https://a:1,http://b:2" },
    "CONCORDANCE_URL: http:// cannot be combined with https:// or CONCORDANCE_TLS_CA. Use https:// for all nodes.",
  ],
  [{ CONCORDANCE_URL: "https://a:1", CONCORDANCE_TLS_CA: "missing.crt" }, "CONCORDANCE_TLS_CA: the file cannot be read (ENOENT)."],
  [{ ...PRODUCTION, CONCORDANCE_URL: "http://n1:4100" }, DEV_KEY],
  [{ ...PRODUCTION, CONCORDANCE_URL: "http://n1:4100", CONCORDANCE_API_KEY: "dev" }, DEV_KEY],
  [
    { CONCORDANCE_URL: "n1:4100", CONCORDANCE_API_KEY: "a b" },
    "CONCORDANCE_API_KEY: must contain only printable ASCII characters without spaces.",
  ],
  [
    { CONCORDANCE_URL: "n1:4100", CONCORDANCE_AGENT_API_KEY: "dev" },
    "CONCORDANCE_AGENT_API_KEY: must not be the full key. Set it to the read-only key of the store.",
  ],
  [{ JWKS_URL: "login.example.com" }, "JWKS_URL: must be an http or https URL."],
  [{ AUTH_TENANT: "../acme" }, "AUTH_TENANT: must be 1 to 64 letters, digits and '._-', and begin with a letter or digit."],
  [
    { AUTH_TENANT: "acme", AUTH_TENANT_CLAIM: "hd" },
    "AUTH_TENANT: must not be set together with AUTH_TENANT_CLAIM. It assigns all users to one tenant, whatever their token says.",
  ],
  [{ NODE_ENV: "production" }, NO_URL],
  [{ NODE_ENV: "production", IDENTITY: "off" }, NO_ISSUER],
  [{ NODE_ENV: "production", PUBLIC_URL: "http://gateway.example.com" }, PLAIN_URL],
  [
    { NODE_ENV: "production", PUBLIC_URL: "https://10.0.0.7" },
    "PUBLIC_URL: must have a host name instead of an IP address, because passkeys belong to a name.",
  ],
  [
    { ...PRODUCTION, IDENTITY: "builtin", PUBLIC_URL: "https://a.example" },
    "IDENTITY: must not be builtin together with AUTH_URL. Remove one of them.",
  ],
  [
    { IDENTITY: "builtin", PUBLIC_URL: "http://localhost:8080" },
    "IDENTITY: must not be builtin in dev mode, which has no authentication. Set DEV_MODE=false as well.",
  ],
  [
    { NODE_ENV: "production", PUBLIC_URL: "https://a.example", SIGN_UP: "open" },
    "SIGN_UP: must not be open without SMTP_URL, because people join only after they have confirmed their address by email.",
  ],
  [
    { NODE_ENV: "production", PUBLIC_URL: "https://a.example", SMTP_URL: "mail.example.com" },
    "SMTP_URL: must be the URL of a mail server, like smtps://user:password@mail.example.com.",
  ],
  [{ DEV_MODE: "false" }, NO_ISSUER],
  [{ ...PRODUCTION, DEV_MODE: "true" }, "DEV_MODE: must not be true in production. Remove it, or set NODE_ENV to something else."],
  [{ DEV_MODE: "false", AUTH_URL: "https://login.example.com", CONCORDANCE_URL: "http://n1.example:4100" }, DEV_KEY],
  [{ ...PRODUCTION, CONCORDANCE_URL: "http://n1.example:4100", CONCORDANCE_API_KEY: "dev-agent" }, DEV_KEY],
  [
    { ...PRODUCTION, CONCORDANCE_AGENT_API_KEY: "dev-agent" },
    "CONCORDANCE_AGENT_API_KEY: is a development key. Set it to the read-only key of the store.",
  ],
  [{ ...PRODUCTION, DEV_MODE: "yes" }, "DEV_MODE: must be true or false."],
])("%j is rejected with exactly one problem", (env, problem) => {
  expect(problemsOf(env)).toEqual([problem]);
});

test("an invalid DEV_MODE does not enable dev mode", () => {
  for (const DEV_MODE of ["yes", "TRUE", "on", " true"]) {
    expect(problemsOf({ DEV_MODE })).toEqual(["DEV_MODE: must be true or false.", NO_ISSUER]);
  }
});

test("all problems are reported at once", () => {
  const env = {
    NODE_ENV: "production",
    DEV_MODE: "true",
    PORT: "http",
    HOST: "0.0.0.0",
    AUTH_URL: "nowhere",
    AUTO_JOIN_ROLE: "King",
    ALLOWED_ORIGINS: "*,app.example.com",
    LOG_LEVEL: "loud",
    DRAIN_DELAY: "3s",
    DRAIN_TIME: "86400001",
    OTEL_EXPORTER_OTLP_ENDPOINT: "nowhere",
  };
  const problems = problemsOf(env);
  expect(problems.map((problem) => problem.split(":")[0]).sort()).toEqual([
    "ALLOWED_ORIGINS",
    "ALLOWED_ORIGINS",
    "AUTH_URL",
    "AUTO_JOIN_ROLE",
    "DEV_MODE",
    "DRAIN_DELAY",
    "DRAIN_TIME",
    "HOST",
    "LOG_LEVEL",
    "OTEL_EXPORTER_OTLP_ENDPOINT",
    "PORT",
  ]);
  expect(() => readConfig(env)).toThrow(problems.join("\n"));
});

test("for any environment, invalid variables are named, and an accepted configuration is safe", async () => {
  const odd = ["true", "1", "0.0.0.0", "https://a.example", "http://a.example/x?y#z", "*", "[", "//", "http:", "\0", "\ud800", "__proto__"];
  const wild = fc.oneof(fc.constantFrom(...odd), fc.string({ unit: "binary" }), fc.webUrl());
  const values = Object.entries(FINE).map(([name, fine]) => {
    const value = fc.oneof({ weight: 9, arbitrary: fc.constantFrom(...fine) }, { weight: 1, arbitrary: wild });
    return [name, value] as const;
  });
  const env = fc.record(Object.fromEntries(values), { requiredKeys: [] });
  const runs = currentSample().runs(600, 3000);
  let accepted = 0;
  await fc.assert(
    fc.property(env, (given) => {
      const problems = problemsOf(Object.freeze(given as Env));
      for (const problem of problems) expect(VARIABLES).toContain(/^(\w+): .+\.$/s.exec(problem)?.[1]);
      if (problems.length > 0) return;
      accepted++;
      const { port, host, devMode, authUrl, builtinIdentity, logLevel } = readConfig(given as Env);
      expect(Number.isInteger(port) && port >= 0 && port <= 65535).toBe(true);
      if (devMode) expect([given["NODE_ENV"] === "production", /^(localhost|127[.\d]+|::1)$/.test(host)]).toEqual([false, true]);
      else expect(authUrl ?? builtinIdentity?.publicUrl).toMatch(/^https?:/i);
      expect(["trace", "debug", "info", "warn", "error", "fatal", "silent"]).toContain(logLevel);
    }),
    runs,
  );
  // Otherwise the rules for accepted configurations were never checked.
  expect(accepted).toBeGreaterThan(runs.numRuns / 60);
});

test("values may end in a carriage return", () => {
  const env = { ...PRODUCTION, AUTH_TENANT_CLAIM: "tid", PORT: "81", PUBLIC_URL: "https://gw.example", DATA_DIR: "/da ta" };
  const asDockerReadsIt = Object.fromEntries(Object.entries(env).map(([name, value]) => [name, `${value}\r`]));
  expect(readConfig(asDockerReadsIt)).toEqual(readConfig(env));
});
