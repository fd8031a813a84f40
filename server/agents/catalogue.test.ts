import { expect, test } from "vitest";
import type { AgentConfig } from "../../generated/gateway/types.ts";
import { AgentCatalogue, Catalogues } from "./catalogue.ts";

const entry = (fields: Partial<AgentConfig> = {}): AgentConfig => ({ runtime: "demo", script: "echo", ...fields }) as AgentConfig;

test("the coding agent is the default as long as no entry is marked", () => {
  expect(new AgentCatalogue().defaultType()).toBe("coding-agent");
  expect(new AgentCatalogue({ aardvark: entry({ default: false }) }).defaultType()).toBe("coding-agent");
});

test("of the entries that are marked the first one is the default, in the order of the file", () => {
  const marked = { zebra: entry({ default: true }), aardvark: entry({ default: true }), other: entry() };
  expect(new AgentCatalogue(marked).defaultType()).toBe("zebra");
});

test("a model agent is the default if no entry is marked", () => {
  const model = { runtime: "ensemble", api: "openai", model: "m" } as AgentConfig;
  expect(new AgentCatalogue({ other: entry(), mine: model }).defaultType()).toBe("mine");
  expect(new AgentCatalogue({ mine: model, other: entry({ default: true }) }).defaultType()).toBe("other");
});

test("in production, a demonstration is the default only if it is marked or if there is no other agent", () => {
  const program = { runtime: "acp", command: "agent" } as const;
  const defaultOf = (entries: Record<string, AgentConfig>) => new AgentCatalogue(entries, null, true).defaultType();
  expect(defaultOf({ other: entry(), program })).toBe("program");
  expect(defaultOf({ other: entry({ default: true }), program })).toBe("other");
  expect(defaultOf({ other: entry() })).toBe("coding-agent");
  expect(new AgentCatalogue({ program }).defaultType()).toBe("coding-agent");
});

test("an entry that replaces a built-in one may be the default", () => {
  expect(new AgentCatalogue({ echo: entry({ default: true, title: "Mine" }) }).defaultType()).toBe("echo");
});

test("the default is always an agent that there is", () => {
  const catalogue = new AgentCatalogue({ mine: entry({ default: true }) });
  expect(catalogue.list().map(({ agentType }) => agentType)).toContain(catalogue.defaultType());
});

test("agents of the operator take precedence over those of a tenant, whose model never names a session with a variable", async () => {
  const model = { runtime: "ensemble", api: "openai", url: "http://127.0.0.1:1/v1", model: "m", apiKey: "PATH" } as const;
  const added = { definition: {}, revision: "1", entry: model, limits: { networks: [], mountsPaths: false }, problem: null };
  const catalogue = new AgentCatalogue();
  const agentsOf = async () => new Map(["echo", "mine"].map((agentType) => [agentType, added]));
  const ofTenant = await new Catalogues(catalogue, { agentsOf, pricesOf: async () => ({}) }).of("acme");
  expect(ofTenant.list().flatMap(({ agentType, editable }) => (editable ? agentType : []))).toEqual(["mine"]);
  expect([ofTenant.defaultType(), catalogue.defaultType()]).toEqual(["mine", "coding-agent"]);
  expect(
    await ofTenant.titleFor(
      "mine",
      { prompt: "Hello", answer: "Hi" },
      async () => null,
      async () => undefined,
      AbortSignal.abort(),
    ),
  ).toBeNull();
});
