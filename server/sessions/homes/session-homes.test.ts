import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { pino } from "pino";
import { expect, test } from "vitest";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { readHomeFile, writeHomeFile } from "../../agents/home/home-files.ts";
import { SignInCopies } from "../../agents/home/sign-in-copies.ts";
import { folderWith } from "../../agents/home/testing/folder-with.ts";
import type { Isolation } from "../../agents/process/isolation.ts";
import { NO_LAUNCH_SETTINGS } from "../../agents/runtime/agent-runtime.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import type { StartingSession } from "../agent/launch-settings.ts";
import { SessionHomes } from "./session-homes.ts";

const KNOWN = ".codex/auth.json";
const [OLD, NEW] = ['{"access_token":"old"}', '{"access_token":"new"}'];
const isolation = { launcher: { kind: "bubblewrap" }, hidden: [], read: [], hosts: [], sharesNetwork: true } as unknown as Isolation;

const KEY = '{"OPENAI_API_KEY":"key"}';

test.each([
  { place: "stored", tenantId: "dev", text: OLD, received: [OLD, NEW] },
  { place: "personal", tenantId: "acme", text: OLD, received: [OLD, NEW] },
  { place: "inherited", tenantId: "dev", text: OLD, received: [OLD, NEW] },
  { place: "inherited", tenantId: "acme", text: OLD, received: [null, null] },
  { place: "named", tenantId: "acme", text: OLD, received: [null, null] },
  { place: "named", tenantId: "acme", text: KEY, received: [KEY, KEY] },
])("of the $place sign-in $text, two sessions of $tenantId receive $received", async ({ place, tenantId, text, received }) => {
  const [layout, workspace, other] = [new Layout(await folderWith()), await folderWith(), await folderWith()];
  const store = { stored: layout.signIns, personal: layout.personalSignIns(tenantId, "ada") }[place];
  const signInFolder = store && join(store, "coder@1");
  const folder = signInFolder ?? other;
  await mkdir(folder, { recursive: true });
  await writeHomeFile(folder, KNOWN, text);
  const env = place === "named" ? { CODEX_HOME: join(folder, ".codex") } : {};
  const homes = new SessionHomes({
    ...{ layout, developerTenant: "dev", now: Date.now },
    catalogue: new AgentCatalogue({ coder: { runtime: "acp", command: "codex-acp", env } }),
    env: { HOME: place === "inherited" ? folder : await folderWith() },
    logger: pino({ enabled: false }),
  });
  const starting = (id: string) => ({ tenantId, session: { id, agentType: "coder", source: null }, workspace }) as StartingSession;
  /** Runs a session that replaces its tokens, and returns those that it has received. */
  const run = async (id: string) => {
    const { home } = await homes.provide(starting(id), { ...NO_LAUNCH_SETTINGS, isolation, signInFolder });
    expect(JSON.stringify(home?.mounts)).not.toContain(folder);
    const copies = new SignInCopies(layout.home(id), home?.signIns ?? [], (error) => expect.unreachable(String(error)));
    await copies.open();
    const copy = await readHomeFile(layout.home(id), KNOWN);
    await writeHomeFile(layout.home(id), KNOWN, NEW);
    await copies.close();
    return copy;
  };
  expect([await run("one"), await run("two")]).toEqual(received);
  expect(await readHomeFile(folder, KNOWN)).toBe(received[1] ?? text);
  // Without a sandbox, the agent works in the named folder itself, unless that has a subscription.
  const { environment } = await homes.provide(starting("three"), NO_LAUNCH_SETTINGS);
  if (place === "named") expect(environment?.["CODEX_HOME"] === env.CODEX_HOME).toBe(text === KEY);
});

test("only the developer's sessions without a sandbox and a stored sign-in find the keychains of macOS", async () => {
  const [layout, workspace, HOME] = [
    new Layout(await folderWith()),
    await folderWith(),
    await folderWith({ "Library/Keychains/login": "" }),
  ];
  const homes = new SessionHomes({
    ...{ layout, developerTenant: "dev", now: Date.now, env: { HOME }, logger: pino({ enabled: false }) },
    catalogue: new AgentCatalogue({ coder: { runtime: "acp", command: "codex-acp", credentials: ["OPENAI_API_KEY"] } }),
  });
  const finds = async (tenantId: string, earlier: object = {}) => {
    const starting = { tenantId, session: { id: "one", agentType: "coder", source: null }, workspace } as StartingSession;
    await homes.provide(starting, { ...NO_LAUNCH_SETTINGS, ...earlier });
    return existsSync(join(layout.home("one"), "Library/Keychains/login"));
  };
  for (const [tenantId, earlier] of [
    ["acme", {}],
    ["dev", { isolation }],
    ["dev", { signInFolder: workspace }],
  ] as const)
    expect([await finds("dev"), await finds(tenantId, earlier)]).toEqual([true, false]);
});
