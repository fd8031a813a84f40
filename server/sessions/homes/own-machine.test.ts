import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { AcpAgent } from "../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { readHomeFile } from "../../agents/home/home-files.ts";
import { folderWith } from "../../agents/home/testing/folder-with.ts";
import type { Isolation } from "../../agents/process/isolation.ts";
import { withUserEnvironment } from "../../agents/process/process-environment.ts";
import { type AgentLaunchSettings, NO_LAUNCH_SETTINGS } from "../../agents/runtime/agent-runtime.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import type { StartingSession } from "../agent/launch-settings.ts";
import { OwnMachine } from "./own-machine.ts";
import { SessionHomes } from "./session-homes.ts";

const KEY = "made-up-key-of-the-user";
const USER = { HOME: "/home/me", CODEX_HOME: "/home/me/codex", PORT: "3000", OPENAI_API_KEY: KEY, DB_PASSWORD: "postgres" };
const SANDBOXED = { isolation: { launcher: { kind: "bubblewrap" } } as Isolation };

interface Situation {
  readonly user?: Record<string, string>;
  readonly entry?: Partial<AcpAgent>;
  readonly starting?: Partial<StartingSession>;
  readonly earlier?: Partial<AgentLaunchSettings>;
  /** The private home that the session needs. */
  readonly home?: string;
}

function provide({ user = USER, entry, starting, earlier, home }: Situation) {
  const machine = new OwnMachine({
    homes: { provide: async () => (home === undefined ? {} : { environment: { HOME: home }, home: { path: home, mounts: [] } }) },
    catalogue: new AgentCatalogue({ coder: { runtime: "acp", command: "coder", ...entry } }),
    developerTenant: "dev",
    env: withUserEnvironment({ PORT: "8080", DATA_DIR: "/data" }, user),
    logger: { warn: (detail: unknown) => expect.unreachable(String(detail)) } as unknown as Logger,
  });
  const session = { id: "one", agentType: "coder" };
  return machine.provide({ tenantId: "dev", session, ...starting } as StartingSession, { ...NO_LAUNCH_SETTINGS, ...earlier });
}

test("only the user's own sessions without a sandbox get their variables, whose secrets stay out of the log", async () => {
  expect(await provide({})).toEqual({ environment: USER, secrets: [KEY], activatesPython: true });
  expect(await provide({ starting: { tenantId: "acme" } })).toEqual({});
  expect((await provide({ earlier: SANDBOXED })).environment).toBeUndefined();
});

test("a sandbox names what it lacks of the user's terminal", async () => {
  const user = { ...USER, SSH_AUTH_SOCK: "/agent", XDG_SEAT: "0", PGHOST: "db" };
  const { notices } = await provide({ user, earlier: SANDBOXED, entry: { env: { PORT: "1" } } });
  expect(notices).toMatchObject([{ description: expect.stringContaining("your ssh-agent and your variables DB_PASSWORD, PGHOST. To") }]);
});

test("an entry's variables take precedence, and its server gets no key of the user", async () => {
  const { environment } = await provide({ entry: { env: { PORT: "1", OPENAI_BASE_URL: "https://other.example" } } });
  expect(Object.keys(environment ?? {})).toEqual(["HOME", "CODEX_HOME", "DB_PASSWORD"]);
});

test("an agent with a private home stores nothing in the user's folders, while terminals have the user's home", async () => {
  const { CODEX_HOME: _folder, ...others } = USER;
  const { environment, notices } = await provide({ home: "/private" });
  expect([environment, notices?.length]).toEqual([{ ...others, HOME: "/private" }, 1]);
  expect((await provide({ home: "/private", starting: { isTerminal: true } })).environment).toEqual(USER);
});

test("a terminal in a sandbox gets the settings of the user's shell, without their secrets", async () => {
  const userHome = await folderWith({
    ".zshrc": 'export GITHUB_TOKEN="a b" DB=pg://me:pw@host\n[ -f ~/.aliases ] && . "$HOME/.aliases"\nsource ~/.secrets\n# source ~/.old\n',
    ".config/fish/conf.d/mine.fish": "set -gx NPM_TOKEN abc\nabbr g git\n",
    ...{ ".aliases": "alias monkey=ls", ".secrets": "", ".old": "", ".profile": "", ".oh-my-zsh/oh-my-zsh.sh": "" },
  });
  const home = await folderWith();
  const situation = { user: { HOME: userHome }, home, earlier: SANDBOXED };
  const ofAgent = await provide(situation);
  expect([ofAgent.home?.readable, await readdir(home)]).toEqual([[join(userHome, ".oh-my-zsh")], []]);
  expect(await provide({ ...situation, starting: { isTerminal: true } })).toEqual(ofAgent);
  expect((await readdir(home)).sort()).toEqual([".aliases", ".config", ".oh-my-zsh", ".zshrc"]);
  expect(await readHomeFile(home, ".zshrc")).toMatch(/^export WITHHELD= DB=pg:\/\/me@host\n/);
  expect(await readHomeFile(home, ".aliases")).toBe("alias monkey=ls");
  expect(await readHomeFile(home, ".config/fish/conf.d/mine.fish")).toBe("\nabbr g git\n");
});

test("a sandbox has the mirrors before the first turn, and then the settings of CLAUDE_CONFIG_DIR", async () => {
  const files = { ".npmrc": "registry=a", "work/CLAUDE.md": "moved", "work/.claude.json": '{"mcpServers":{"own":{}}}' };
  const userHome = await folderWith({ ...files, "work/skills/a/SKILL.md": "", ".claude/CLAUDE.md": "usual" });
  const [layout, workspace] = [new Layout(await folderWith()), await folderWith()];
  const homes = new SessionHomes({
    ...{ layout, developerTenant: "dev", now: Date.now },
    catalogue: new AgentCatalogue({ coder: { runtime: "acp", command: "claude-agent-acp" } }),
    env: { HOME: userHome, CLAUDE_CONFIG_DIR: join(userHome, "work") },
    logger: { warn: (detail: unknown) => expect.unreachable(JSON.stringify(detail)) } as unknown as Logger,
  });
  const isolation = {
    launcher: { kind: "bubblewrap" },
    hidden: [],
    read: [],
    write: [],
    hosts: [],
    sharesNetwork: true,
  } as unknown as Isolation;
  const starting = { tenantId: "dev", session: { id: "one", agentType: "coder" }, workspace } as StartingSession;
  const [earlier, home] = [{ ...NO_LAUNCH_SETTINGS, isolation }, layout.home("one")];
  const texts = () => Promise.all([".npmrc", ".claude/CLAUDE.md"].map((path) => readHomeFile(home, path)));
  await homes.provide({ ...starting, isTerminal: true }, earlier);
  expect(await texts()).toEqual(["registry=a", null]);
  await homes.provideProject(starting, { ...earlier, ...(await homes.provide(starting, earlier)) });
  expect([await texts(), await readdir(join(home, ".claude/skills"))]).toEqual([["registry=a", "moved"], ["a"]]);
  expect(await readHomeFile(home, ".claude.json")).toContain('"own"');
});
