import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import protocol from "../../../generated/protocol.json" with { type: "json" };
import { GatewayProcess } from "../fixtures/gateway-process.ts";
import { temporaryFolder } from "../fixtures/temporary-folder.ts";
import { Page } from "./page.ts";

const PAGE = await Page.read("docs/guides/agents.md");
const MODELS = await Page.read("docs/guides/models.md");
const PROGRAMS = PAGE.section("Add an agent program");

type Entries = Record<"AcpAgent" | "EnsembleAgent", { properties: object }>;

/** Returns the fields of a type of entries. */
function fieldsOf(type: keyof Entries): string[] {
  const types = protocol.protocols.find(({ name }) => name === "gateway")?.$defs as Entries | undefined;
  return Object.keys(types?.[type].properties ?? {});
}

/** Returns the fields that a section's table lists. */
function listedIn(section: Page): string[] {
  return section.rows().flatMap(([names = ""]) => [...names.matchAll(/`(\w+)`/g)].map(([, name = ""]) => name));
}

test("the gateway accepts the catalogue and offers its agents", async () => {
  const file = join(await temporaryFolder(), "agents.json");
  const json = PROGRAMS.block("json", '"runtime"');
  await writeFile(file, json);
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: { AGENTS_FILE: file } });
  const { items } = (await (await fetch(`${gateway.url}/api/v1/agents`)).json()) as { items: { agentType: string }[] };
  const offered = items.map(({ agentType }) => agentType);
  expect(offered).toEqual(["claude", "codex", "coding-agent", "echo", "gemini"]);
  expect(PROGRAMS.block("sh", "AGENTS_FILE=agents.json npm start")).toContain("--agent claude");
});

test("the tables list every field of an entry, with its default", () => {
  expect(listedIn(PAGE.section("Fields of an entry")).sort()).toEqual(fieldsOf("AcpAgent").sort());
  const common = fieldsOf("AcpAgent");
  expect(listedIn(MODELS.section("Use a language model")).sort()).toEqual(
    fieldsOf("EnsembleAgent")
      .filter((field) => !common.includes(field))
      .sort(),
  );
  const defaults = Object.fromEntries([...PAGE.rows(), ...MODELS.rows()].map(([name = "", value]) => [name, value]));
  expect(defaults).toMatchObject({
    "`startMs`": String(LIMITS.agentStartTimeout),
    "`silenceMs`": String(LIMITS.agentSilence),
    "`contextTokens`": String(LIMITS.modelContext),
    "`outputTokens`": expect.stringContaining(String(LIMITS.modelOutput)),
  });
});

test("the gateway offers a language model that four lines describe", async () => {
  const file = join(await temporaryFolder(), "models.json");
  await writeFile(file, MODELS.section("Use a language model").block("json", '"ensemble"'));
  const gateway = await GatewayProcess.start({ dataDir: await temporaryFolder(), env: { AGENTS_FILE: file } });
  const { items } = (await (await fetch(`${gateway.url}/api/v1/agents`)).json()) as { items: object[] };
  expect(items).toContainEqual(expect.objectContaining({ agentType: "assistant", kind: "ensemble" }));
});
