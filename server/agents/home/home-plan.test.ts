import { expect, test } from "vitest";
import type { AcpAgent } from "../../../generated/gateway/types.ts";
import {
  type HomeSituation,
  namedFolders,
  outermostFolders,
  planHome,
  shareableFolders,
  sharesNamedFolder,
  withoutSettingsFolders,
} from "./home-plan.ts";

const CODEX: AcpAgent = { runtime: "acp", command: "codex-acp" };
const FRESH: HomeSituation = {
  entry: CODEX,
  home: "/private",
  named: {},
  shared: {},
  gatewayHome: "/gateway",
  inherits: false,
  isSandboxed: true,
  sharesSignIn: true,
  signInFolder: undefined,
};

test.each<[string, Partial<HomeSituation>, string | undefined, string | undefined, string[]]>([
  ["a new installation shares nothing", {}, undefined, undefined, []],
  ["an earlier one shares both", { inherits: true }, "/gateway", "/gateway", []],
  ["a key replaces the sign-in", { inherits: true, sharesSignIn: false }, "/gateway", undefined, []],
  ["a stored sign-in replaces it", { inherits: true, signInFolder: "/stored" }, "/gateway", "/stored", []],
  ["a folder of the entry is used", { inherits: true, named: { CODEX_HOME: "/named" } }, undefined, undefined, ["/named"]],
  ["with a key it only supplies settings", { sharesSignIn: false, named: { CODEX_HOME: "/named" } }, "/named", undefined, []],
  ["a home of the entry stays for other files", { sharesSignIn: false, named: { HOME: "/named" } }, "/named", undefined, ["/named"]],
  ["a folder that is not shared supplies both", { named: { HOME: "/named" }, shared: {} }, "/named", "/named", []],
])("settings and sign-in: %s", (_, situation, settings, signIn, sharedFolders) => {
  const plan = planHome({ ...FRESH, shared: situation.named ?? {}, ...situation });
  expect(plan.settings.find(({ path }) => path === ".codex/config.toml")?.source.folder).toBe(settings);
  expect(plan.signIns[0]?.source.folder).toBe(signIn);
  expect(plan.sharedFolders).toEqual(sharedFolders);
});

test("an agent behind a wrapper stores a tenant's key in the private home, although the entry names another", () => {
  const named = { HOME: "/named" };
  const { environment } = planHome({ ...FRESH, entry: { ...CODEX, command: "wrapper" }, sharesSignIn: false, named, shared: named });
  expect(environment).toMatchObject({ HOME: "/named", CODEX_HOME: "/private/.codex", CLAUDE_CONFIG_DIR: "/private/.claude" });
});

test.each<[Partial<AcpAgent>, boolean]>([
  [{ passEnv: ["HOME"] }, false],
  [{ passEnv: ["CODEX_HOME"] }, false],
  [{ passEnv: ["XDG_DATA_HOME"] }, true],
  [{ env: { XDG_CACHE_HOME: "/named" } }, false],
  [{ env: { CODEX_HOME: "/named" }, credentials: ["OPENAI_API_KEY"] }, false],
  [{ env: { HOME: "/named" }, credentials: ["OPENAI_API_KEY"] }, true],
])("tenants share a folder of an unknown program's entry %j: %s", (fields, shares) => {
  expect(sharesNamedFolder({ ...CODEX, command: "wrapper", ...fields })).toBe(shares);
});

test("an entry names folders by absolute paths in env, and by passEnv", () => {
  const entry = { ...CODEX, env: { CODEX_HOME: "/a/", GEMINI_CLI_HOME: "relative" }, passEnv: ["HOME", "CLAUDE_CONFIG_DIR"] };
  const gateway = { HOME: "/gateway", CLAUDE_CONFIG_DIR: "/b", XDG_DATA_HOME: "/c" };
  expect(namedFolders(entry, gateway)).toEqual({ CODEX_HOME: "/a", CLAUDE_CONFIG_DIR: "/b" });
});

test("a cache and a folder with the gateway's files are replaced by folders of the home, which has their settings", () => {
  const named = { XDG_CACHE_HOME: "/cache", XDG_CONFIG_HOME: "/var", XDG_STATE_HOME: "/state" };
  const shared = shareableFolders(named, ["/var/data"]);
  const { environment, settings } = planHome({ ...FRESH, entry: { ...CODEX, command: "opencode" }, named, shared });
  expect(environment).toMatchObject({ XDG_CACHE_HOME: "/private/.cache", XDG_CONFIG_HOME: "/private/.config", XDG_STATE_HOME: "/state" });
  expect(settings[0]?.source).toEqual({ folder: "/var", path: "opencode/config.json" });
});

test("no folder is mounted that a session of any entry could replace by a link", () => {
  expect(outermostFolders(["/a/b", "/a", "/c/d/e"], ["/c/d", "/c", "/f"])).toEqual(["/a", "/c"]);
});

test("no sandbox writes to the settings or the sign-in of a known agent", () => {
  const folders = { HOME: "/a", CODEX_HOME: "/b" };
  expect(withoutSettingsFolders(CODEX, folders)).toEqual({});
  expect(withoutSettingsFolders({ runtime: "acp", command: "wrapper" }, folders)).toEqual({ HOME: "/a" });
  expect(sharesNamedFolder({ ...CODEX, env: folders })).toBe(false);
});
