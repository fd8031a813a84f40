import { expect, test } from "vitest";
import { readConfig } from "../../core/config/environment.ts";
import { Page } from "./page.ts";

const PAGE = await Page.read("docs/reference/variables.md");
const LIMITS = { RATE_LIMIT_READ: "600", RATE_LIMIT_WRITE: "120", RATE_LIMIT_EXPENSIVE: "10" };
/** A value for each variable that does not take the address of a server. */
const EXAMPLES: Readonly<Record<string, string>> = {
  AUTH_TENANT: "acme",
  DATABASE_URL: "postgres://db.example.com/diminuendo",
  OBJECTS_URL: "s3://bucket",
  MAX_FILE_QUOTA: "20GiB",
  TRUSTED_PROXIES: "10.0.0.7",
  SMTP_URL: "smtps://mail.example.com",
  ...LIMITS,
};

interface Variable {
  name: string;
  initial: string;
  meaning: string;
}

const VARIABLES = PAGE.rows().map(([name = "", initial = "", meaning = ""]): Variable => ({ name: name.slice(1, -1), initial, meaning }));

/** The names that `readConfig` looks up. */
function namesRead(): string[] {
  const names = new Set<string>();
  const env = new Proxy({} as Record<string, string | undefined>, {
    get(_target, name) {
      names.add(String(name));
      return undefined;
    },
  });
  readConfig(env);
  // docs/operate/monitoring.md lists the other variables of OpenTelemetry.
  return [...names].filter((name) => !name.startsWith("OTEL_") || VARIABLES.some((row) => row.name === name));
}

test("the table lists every variable that is read", () => {
  const listed = VARIABLES.map(({ name }) => name);
  // The other rows mention NODE_ENV: it belongs to every Node program.
  expect([...listed, "NODE_ENV"].sort()).toEqual(namesRead().sort());
  expect(PAGE.text).toContain("NODE_ENV=production");
});

test("each default is the value of an unset variable, and an empty cell means that there is none", () => {
  for (const { name, initial } of VARIABLES) {
    if (initial === "") {
      const set = readConfig({ FILES_DIR: "files", [name]: EXAMPLES[name] ?? "https://a.example" });
      const changed = Object.entries(readConfig({})).filter(([field, value]) => String(set[field as keyof typeof set]) !== String(value));
      expect(
        changed.map(([, value]) => value ?? []),
        name,
      ).toEqual([[]]);
    } else if (/^\S+$/.test(initial)) {
      expect(readConfig({ [name]: initial }), name).toEqual(readConfig({}));
    }
  }
  const written = Object.fromEntries(VARIABLES.map(({ name, initial }) => [name, initial]));
  const production = { NODE_ENV: "production", AUTH_URL: "https://a.example" };
  expect(written).toMatchObject({
    HOST: `${readConfig({}).host} in dev mode, else ${readConfig(production).host}`,
    DEV_MODE: `${readConfig({}).devMode}, unless \`NODE_ENV=production\``,
  });
  expect(readConfig(production).devMode).toBe(false);
});

test("listed values are valid, and the command for production is complete", () => {
  for (const [name, values] of [
    ["LOG_LEVEL", 7],
    ["AUTO_JOIN_ROLE", 1],
  ] as const) {
    const meaning = VARIABLES.find((row) => row.name === name)?.meaning ?? "";
    const written = [...meaning.matchAll(/`([^`]+)`/g)].map(([, value = ""]) => value);
    expect(written).toHaveLength(values);
    for (const value of written) expect(() => readConfig({ [name]: value })).not.toThrow();
  }
  const line = PAGE.block("sh", "NODE_ENV=production").split(" npm start")[0] ?? "";
  const env = Object.fromEntries(line.split(" ").map((assignment) => assignment.split("=") as [string, string]));
  expect(readConfig(env)).toMatchObject({ devMode: false, authUrl: env["AUTH_URL"], allowedOrigins: [env["ALLOWED_ORIGINS"]] });
});
