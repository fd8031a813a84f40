import { mkdir, realpath, symlink, writeFile } from "node:fs/promises";
import { createServer } from "node:net";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { AcpAgent } from "../../../../generated/gateway/types.ts";
import { isWithin } from "../../../files/workspace/workspace-path.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { bubblewrapMounts } from "./bubblewrap-mounts.ts";

interface Setup {
  readonly entry?: Partial<AcpAgent>;
  readonly path?: string[];
  readonly read?: string[];
  readonly hidden?: string[];
}

/** Creates files, of which `-> x` is a link, and returns those that a sandbox shows. `@` stands for their folder. */
async function visible(files: Record<string, string>, setup: Setup): Promise<string[]> {
  const root = await realpath(await temporaryFolder());
  const at = <T>(value: T): T => JSON.parse(JSON.stringify(value).replaceAll("@", root));
  for (const [name, content] of Object.entries({ "data/workspace/.keep": "", "home/.keep": "", ...at(files) })) {
    const path = join(root, name);
    await mkdir(dirname(path), { recursive: true });
    await (content.startsWith("-> ")
      ? symlink(content.slice(3), path)
      : writeFile(path, content, { mode: content === "" ? 0o644 : 0o755 }));
  }
  const { entry, path = [], read = [], hidden = [] } = at(setup);
  const steps = await bubblewrapMounts({
    isolation: { read, hidden: [join(root, "data"), ...hidden], sharesNetwork: false },
    entry: { runtime: "acp", command: "agent", ...entry },
    workspace: join(root, "data/workspace"),
    home: undefined,
    env: { HOME: join(root, "home"), PATH: path.join(":") },
    programs: [],
  });
  const isShown = (name: string) => {
    const kind = steps.findLast(({ target }) => isWithin(target, join(root, name)))?.kind;
    return kind === "bind" || kind === "link";
  };
  expect(steps.filter((step) => step.kind === "bind" && step.isWritable)).toMatchObject([{ target: join(root, "data/workspace") }]);
  return Object.keys(files).filter(isShown);
}

const empty = (...names: string[]) => Object.fromEntries(names.map((name) => [name, ""]));

test.each<[string, Setup, Record<string, string>, string[]]>([
  ["a script with its folder", { entry: { args: ["@/agent/main.cjs"] } }, empty("agent/main.cjs", "agent/work.cjs"), ["other/notes"]],
  [
    "a script with its package and hoisted modules",
    { entry: { args: ["@/all/agent/src/main.js"] } },
    empty("all/agent/src/main.js", "all/agent/package.json", "all/agent/data/prompt", "all/node_modules/x/index.js"),
    ["all/secrets"],
  ],
  [
    "a script in the home folder with the scripts beside it",
    { entry: { args: ["@/home/agent.js"] } },
    empty("home/agent.js", "home/work.js", "home/node_modules/x/index.js"),
    ["home/notes", "home/.ssh/id_ed25519", "home/.secrets.sh"],
  ],
  [
    "a script in the folder of an agent without its sign-in and conversations",
    { entry: { command: "@/home/.codex/start.sh", args: ["@/home/.config/server.js"] } },
    empty("home/.codex/start.sh", "home/.config/server.js"),
    ["home/.codex/auth.json", "home/.codex/sessions/one.jsonl", "home/.config/gh/hosts.yml"],
  ],
  [
    "the entries beside hidden files in nested folders",
    { read: ["@"], hidden: ["@/rooms.json", "@/a/agents.json", "@/a/b/key"] },
    { ...empty("a/main.js", "a/b/tool", "a/c/tool"), "a/link": "-> main.js" },
    ["rooms.json", "a/agents.json", "a/b/key", "data/encryption-keys", "home/notes"],
  ],
  ["only the file of an option", { entry: { args: ["--config=@/etc/agent.toml"] } }, empty("etc/agent.toml"), ["etc/other.toml"]],
  [
    "files and software that variables name, but no state",
    { entry: { env: { NODE_EXTRA_CA_CERTS: "@/tls/ca.pem", PYTHONPATH: "@/a:@/b", CODEX_HOME: "@/codex" } } },
    empty("tls/ca.pem", "a/x.py", "b/y.py"),
    ["tls/key.pem", "codex/sessions/one.jsonl"],
  ],
  [
    "tools on PATH without the credentials beside them",
    { path: ["@/home/.cargo/bin", "@/home/.local/bin"] },
    {
      ...empty("home/.cargo/bin/cargo", "home/.rustup/settings.toml", "home/.local/lib/x.py", "home/.local/share/claude/versions/2"),
      "home/.local/bin/claude": "-> ../share/claude/versions/2",
    },
    ["home/.cargo/credentials.toml", "home/.local/share/opencode/auth.json"],
  ],
  [
    "the Python environment of a script",
    { entry: { command: "@/tools/agent" } },
    { "tools/agent": "#!@/venv/bin/python\n", "venv/bin/python": "-> /bin/sh", ...empty("venv/pyvenv.cfg", "venv/lib/x.py") },
    [],
  ],
  [
    "the program of an MCP server, behind a link",
    { entry: { mcpServers: { docs: { command: "@/current/server" } } } },
    { "v2/server": "#!/bin/sh", "v2/index": "", current: "-> v2" },
    ["v1/server"],
  ],
  [
    "a readable folder without the gateway's files in it",
    { read: ["@"], hidden: ["@/app/agents.json"] },
    empty("app/main.js"),
    ["app/agents.json", "data/encryption-keys", "home/notes"],
  ],
  ["nothing of the data folder, whoever names it", { read: ["@/data/sessions"], entry: { args: ["@/data"] } }, {}, ["data/sessions/x"]],
  ["no home folder that an entry names", { entry: { args: ["@/home"] }, path: ["@"] }, {}, ["home/notes"]],
])("a sandbox shows %s", async (_, setup, shown, others) => {
  expect(await visible({ ...shown, ...empty(...others) }, setup)).toEqual(Object.keys(shown));
});

test("a socket that a variable names stays outside", async () => {
  const workspace = await realpath(await temporaryFolder());
  const socket = join(await realpath(await temporaryFolder()), "agent.sock");
  const server = createServer();
  await new Promise<void>((listening) => server.listen(socket, listening));
  onTestFinished(() => void server.close());
  const entry: AcpAgent = { runtime: "acp", command: "agent", args: [socket], env: { SSH_AUTH_SOCK: socket } };
  const isolation = { read: [], hidden: [], sharesNetwork: false };
  const steps = await bubblewrapMounts({ isolation, entry, workspace, home: undefined, env: {}, programs: [] });
  expect(steps.filter(({ target }) => isWithin(target, socket))).toEqual([]);
});
