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

test.each([
  { place: "stored", path: KNOWN, tenantId: "acme", next: OLD, original: OLD },
  { place: "stored", path: ".other/tokens", tenantId: "acme", next: NEW, original: OLD },
  { place: "named", path: KNOWN, tenantId: "acme", next: OLD, original: OLD },
  { place: "inherited", path: KNOWN, tenantId: "acme", next: OLD, original: OLD },
  { place: "inherited", path: KNOWN, tenantId: "dev", next: NEW, original: NEW },
  { place: "personal", path: KNOWN, tenantId: "acme", next: NEW, original: NEW },
])(
  "after a session of $tenantId has changed the $place $path, the original is $original",
  async ({ place, path, tenantId, next, original }) => {
    const [layout, workspace, other] = [new Layout(await folderWith()), await folderWith(), await folderWith()];
    const store = { stored: layout.signIns, personal: layout.personalSignIns(tenantId, "ada") }[place];
    const signInFolder = store && join(store, "coder@1");
    const folder = signInFolder ?? other;
    await mkdir(folder, { recursive: true });
    await writeHomeFile(folder, path, OLD);
    const env = place === "named" ? { CODEX_HOME: join(folder, ".codex") } : {};
    const homes = new SessionHomes({
      ...{ layout, developerTenant: "dev", now: Date.now },
      catalogue: new AgentCatalogue({ coder: { runtime: "acp", command: "codex-acp", env } }),
      env: { HOME: place === "inherited" ? folder : await folderWith() },
      logger: pino({ enabled: false }),
    });
    /** Runs a session that replaces its tokens, and returns those that it has received. */
    const run = async (tenant: string, id: string) => {
      const starting = { tenantId: tenant, session: { id, agentType: "coder" }, workspace } as StartingSession;
      const { home } = await homes.provide(starting, { ...NO_LAUNCH_SETTINGS, isolation, signInFolder });
      expect(JSON.stringify(home?.mounts)).not.toContain(folder);
      const copies = new SignInCopies(layout.home(id), home?.signIns ?? [], (error) => expect.unreachable(String(error)));
      await copies.open();
      const received = await readHomeFile(layout.home(id), path);
      await writeHomeFile(layout.home(id), path, NEW);
      await copies.close();
      return received;
    };
    expect([await run(tenantId, "one"), await run(tenantId, "two")]).toEqual([OLD, next]);
    if (place !== "personal") expect(await run("globex", "three")).toBe(original);
    expect(await readHomeFile(folder, path)).toBe(original);
  },
);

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
