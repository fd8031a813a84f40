import { realpath, symlink } from "node:fs/promises";
import { join } from "node:path";
import { deflateSync } from "node:zlib";
import { expect, test } from "vitest";
import { folderWith } from "../../../agents/home/testing/folder-with.ts";
import type { Environment } from "../../../agents/process/process-environment.ts";
import { withoutProject } from "./shell-environment.ts";

const SHOP = "/home/me/my shop";
const OWN = {
  HOME: "/home/me",
  PATH: "/home/me/.nvm/v24/bin:/home/me/tools/node_modules/.bin:./node_modules/.bin:/home/me/my shop2/bin:/usr/bin",
  JAVA_HOME: "/home/me/.sdkman/java",
  SSH_AUTH_SOCK: "/tmp/agent",
  DATABASE_URL: "postgres://localhost/shop",
  CLAUDE_CODE_USE_BEDROCK: "1",
  npm_config_registry: "https://mirror.example",
};
const first = (folders: string) => ({ PATH: `${folders}:${OWN.PATH}` });
const direnv = (p: Environment, n: Environment) => deflateSync(JSON.stringify({ p, n })).toString("base64url");
const CONDA = { CONDA_EXE: "/conda/bin/conda" };

test.each<[string, Environment]>([
  ["Poetry", { VIRTUAL_ENV: "/home/me/.cache/shop/", POETRY_ACTIVE: "1", PS1: "(shop)", ...first("/home/me/.cache/shop/bin") }],
  ["pyenv and uv", { PYENV_ACTIVATE_SHELL: "1", PYENV_VERSION: "shop", UV_PROJECT_ENVIRONMENT: "/envs/shop" }],
  ["conda", { CONDA_PREFIX: "/envs/shop", CONDA_DEFAULT_ENV: "shop", CC: "/envs/shop/bin/cc", ...first("/envs/shop/bin") }],
  [
    "paths",
    { PYTHONPATH: `${SHOP}/src:${SHOP}`, CFLAGS: `-O2 -I${SHOP}/h`, DB: "sqlite:////home/me/my%20shop/db", ...first(`${SHOP}/bin`) },
  ],
  [
    "npx",
    {
      ...{ npm_execpath: "/npm.js", npm_config_user_agent: "npm/11", npm_config_prefix: "/usr", npm_package_name: "shop", INIT_CWD: "/" },
      ...first("/home/me/.npm/_npx/1/node_modules/.bin:/home/me/node_modules/.bin:/node_modules/.bin:/npm/node-gyp-bin"),
    },
  ],
  ["Bundler", { RUBYOPT: "-rbundler/setup", BUNDLER_ORIG_RUBYOPT: "BUNDLER_ENVIRONMENT_PRESERVER_INTENTIONALLY_NIL" }],
  [
    "direnv",
    {
      ...{ DIRENV_DIR: "-/x", STRIPE: "key", DATABASE_URL: "other", ...first("/nix/bin") },
      DIRENV_DIFF: direnv(
        { DATABASE_URL: OWN.DATABASE_URL, PATH: "/usr/bin" },
        { STRIPE: "key", DATABASE_URL: "other", PATH: "/nix/bin:/usr/bin" },
      ),
    },
  ],
  ["the temporary folder of Nix", { NIX_BUILD_TOP: "/tmp/nix-shell.a1", TMPDIR: "/tmp/nix-shell.a1" }],
  ["a damaged record", { DIRENV_DIFF: "AAAA" }],
  ["an agent and git", { CLAUDECODE: "1", CODEX_THREAD_ID: "1", DIMINUENDO_TOKEN: "secret", GIT_DIR: ".git", TMUX: "1", PWD: SHOP }],
])("nothing remains of %s, and the user's own variables stay", (_name, added) => {
  expect(withoutProject({ ...OWN, ...added }, SHOP).environment).toEqual(OWN);
});

test("the base of conda is a toolchain", () => {
  const base = { ...CONDA, CONDA_PREFIX: "/conda", CONDA_DEFAULT_ENV: "base", PATH: "/conda/bin" };
  expect(withoutProject(base, SHOP)).toEqual({ environment: base, changed: [] });
  const above = { ...CONDA, CONDA_PREFIX: "/conda/envs/shop", CONDA_PREFIX_1: "/conda", PATH: "/conda/envs/shop/bin" };
  expect(withoutProject(above, SHOP).environment).toEqual({ ...CONDA, PATH: "/conda/bin" });
});

test("a repository of settings, or one around the home, keeps them usable", () => {
  const settings = { ...OWN, CLAUDE_CONFIG_DIR: "/home/me/dotfiles/claude" };
  for (const folder of ["/home/me", "/home/me/dotfiles"]) expect(withoutProject(settings, folder).environment).toEqual(settings);
});

test("paths through a link and the variables of mise are removed, its tools stay, and the changes are named", async () => {
  const folder = await realpath(await folderWith({ "shop/mise.toml": "" }));
  await symlink(join(folder, "shop"), join(folder, "link"));
  const text = (value: string) => Buffer.from([0xd9, value.length, ...Buffer.from(value)]);
  const tool = { JAVA_HOME: "/mise/installs/java" };
  const set = Object.entries({ ...tool, STAGE: "shop" }).flat();
  const record = [
    Buffer.of(0x83),
    text("old"),
    Buffer.of(0x80),
    text("new"),
    Buffer.of(0x82),
    ...set.map(text),
    text("path"),
    Buffer.of(0x90),
  ];
  const shell = {
    ...tool,
    STAGE: "shop",
    PYTHONPATH: join(folder, "link/src"),
    __MISE_DIFF: deflateSync(Buffer.concat(record)).toString("base64"),
  };
  expect(withoutProject(shell, join(folder, "shop"))).toEqual({ environment: tool, changed: ["STAGE", "PYTHONPATH"] });
});
