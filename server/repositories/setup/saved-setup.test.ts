import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rename, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { PackageCaches, SAVED_SETUP_MS } from "../../agents/home/package-caches.ts";
import { type AgentLaunchSettings, NO_LAUNCH_SETTINGS } from "../../agents/runtime/agent-runtime.ts";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { planSetup } from "../../sessions/reduction/setup-record.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { recordOf, SOURCE } from "../clones/testing/clone-records.ts";
import { isPlainInstallation, isSelfContained } from "./npm-installation.ts";
import { SetupCommands } from "./setup-commands.ts";

interface Given {
  readonly tenantId?: string;
  readonly command?: string;
  readonly session?: Partial<SessionRecord>;
  readonly files?: Record<string, string>;
  readonly environment?: Record<string, string>;
  readonly settings?: Partial<AgentLaunchSettings>;
  readonly hadProcesses?: boolean;
  readonly edited?: readonly { path: string }[];
}

const NPM = `touch ../ran; mkdir -p node_modules app/node_modules; printf installed > app/node_modules/a.js
echo '{"packages":{}}' > node_modules/.package-lock.json; eval "$THEN"`;
const FILES = { "package.json": "{}", "app/package.json": "{}", ".npmrc": `_authToken=\${TOKEN}` };

async function startSetups() {
  const [layout, home] = [new Layout(await temporaryFolder()), await temporaryFolder()];
  for (const [name, script] of Object.entries({ npm: NPM, node: "echo $VERSION" }))
    await writeFile(join(home, name), `#!/bin/sh\n${script}`, { mode: 0o755 });
  /** Sets up a new session and edits a dependency. Returns whether npm has run. */
  async function installs({ tenantId = "acme", command = "npm ci", hadProcesses, edited = [], ...given }: Given = {}): Promise<boolean> {
    const session = recordOf(crypto.randomUUID(), given.session);
    const workspace = layout.workspace(session.id);
    for (const [path, text] of Object.entries({ ...FILES, ...given.files })) {
      await mkdir(dirname(join(workspace, path)), { recursive: true });
      await writeFile(join(workspace, path), text);
    }
    await planSetup(layout, session.id, command);
    const setups = new SetupCommands({
      storage: { layout, applyWal() {}, query: async () => edited },
      directory: { find: async () => ({ hadProcesses, log: { lastSeq: 1, whenPersisted() {} }, append() {} }) },
      catalogue: { driven: () => ({}) },
      devMode: true,
      logger: testLog(),
    } as never);
    const environment = { HOME: home, PATH: `${home}:${process.env["PATH"]}`, ...given.environment };
    const starting = { tenantId, session, workspace, async filesPlaced() {}, signal: new AbortController().signal };
    await setups.run(starting, { ...NO_LAUNCH_SETTINGS, ...given.settings, environment });
    expect(await readFile(join(workspace, "app/node_modules/a.js"), "utf8")).toBe("installed");
    await writeFile(join(workspace, "app/node_modules/a.js"), "edited");
    return existsSync(join(workspace, "../ran"));
  }
  return { installs, layout, home, cache: new PackageCaches(layout, Date.now).pathOf("acme", { setupOf: ["ada", "site"] }) };
}

test("sessions that start together get copies, whatever their code is", async () => {
  const { installs } = await startSetups();
  await Promise.all([installs(), installs()]);
  expect(await Promise.all([installs({ files: { "new.js": "" } }), installs({ environment: { OTHER: "1" } })])).toEqual([false, false]);
  expect(await installs()).toBe(false);
});

test("a copy is only for the same owner and the same inputs", async () => {
  const { installs, home } = await startSetups();
  await installs();
  for (const given of [
    { tenantId: "other" },
    { session: { createdBy: "other" } },
    { session: { source: { ...SOURCE, repositoryId: "other" } } },
    { session: { restrictions: { credentials: "none" } } },
    { settings: { isPersonal: true } },
    { command: "npm ci --omit=dev" },
    ...["package-lock.json", "app/package.json", "node_modules/own.js"].map((path) => ({ files: { [path]: "" } })),
    ...["NODE_ENV", "TOKEN", "VERSION"].map((name) => ({ environment: { [name]: "other" } })),
  ] satisfies Given[]) {
    expect(await installs({ ...given, hadProcesses: true }), JSON.stringify(given)).toBe(true);
  }
  expect(await installs()).toBe(false);
  await writeFile(join(home, ".npmrc"), "omit=dev");
  expect(await installs()).toBe(true);
});

test.each<[string, Given]>([
  ["a pull request", { session: { source: { ...SOURCE, pullRequest: 1 } } }],
  ["a reviewer", { session: { attemptOf: "a", restrictions: { git: "read" }, metadata: { review: {} } } }],
  ["a session with a terminal", { hadProcesses: true }],
  ["a session with edits", { edited: [{ path: "a.js" }] }],
  ["a project with an install script", { files: { "package.json": '{"scripts":{"prepare":"husky"}}' } }],
  ["a failure", { environment: { THEN: "false" } }],
  ["a run that writes the lockfile", { environment: { THEN: "touch package-lock.json" } }],
  ["a result that names its workspace", { environment: { THEN: "pwd > node_modules/path" } }],
])("nothing is saved from %s", async (_name, given) => {
  const { installs, cache } = await startSetups();
  await installs(given);
  expect(await readdir(cache).catch(() => [])).toEqual([]);
});

test("an unfinished or old copy is replaced, the sweep removes the last one, and a broken cache does no harm", async () => {
  const { installs, layout, cache } = await startSetups();
  await installs();
  for (const renamed of [() => crypto.randomUUID(), (name: string) => name.replace(/\d+$/, String(Date.now() - SAVED_SETUP_MS))]) {
    const [name = ""] = await readdir(cache);
    await rename(join(cache, name), join(cache, renamed(name)));
    expect([await installs(), (await readdir(cache)).length]).toEqual([true, 1]);
  }
  await new PackageCaches(layout, () => Date.now() + 2 * SAVED_SETUP_MS).sweep("acme");
  expect(existsSync(cache)).toBe(false);
  await writeFile(cache, "");
  expect(await installs()).toBe(true);
});

test("only a single installation by npm is plain", () => {
  const plain = ["npm ci", "npm install --no-package-lock\n"];
  expect([...plain, "npm ci && make", "npm ci\nmake", "npm i -g", "npm i ms", "uv sync"].filter(isPlainInstallation)).toEqual(plain);
});

test.each([
  ["esbuild", { hasInstallScript: true }, true],
  ["esbuild", { hasInstallScript: true, name: "other" }, false],
  ["@prisma/client", { hasInstallScript: true }, false],
  ["a", { resolved: "file:a.tgz" }, false],
  ["a", { link: true, resolved: "plain" }, true],
  ["a", { link: true, resolved: "built" }, false],
  ["a", { link: true, resolved: "../outside" }, false],
])("the package %s with %j can be copied: %s", (name, entry, expected) => {
  const inputs = { "package.json": "{}", "plain/package.json": "{}", "built/package.json": '{"scripts":{"prepare":"tsc"}}' };
  expect(isSelfContained(JSON.stringify({ packages: { [`node_modules/${name}`]: entry } }), new Map(Object.entries(inputs)))).toBe(
    expected,
  );
});
