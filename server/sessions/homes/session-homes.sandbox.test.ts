import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../../agents/home/testing/folder-with.ts";
import { startHomeGateway } from "../../test/fixtures/home-gateway.ts";

const env = { SANDBOX: "required" };
const FILES = {
  ".claude/.credentials.json": '{"accessToken":"old"}',
  ".gitconfig": "[user]\nname = Ada\n[credential]\nhelper = store\n",
  ".m2/settings.xml": "mirror",
  ".npmrc": "registry=http://127.0.0.1:1",
};

test("sessions of a tenant share a package cache, and of the gateway's home they have only the git author", async () => {
  const { open } = await startHomeGateway(await folderWith(FILES), { withTokens: true, env });
  const [first, second, other] = await Promise.all([open("acme~ada"), open("acme~ada"), open("globex~bob")]);
  const cache = await first.run(
    "echo private > ~/note; cd $npm_config_cache; echo edited > _npx; echo cached > _cacache/a; realpath _cacache",
  );
  const show = `grep registry ~/.npmrc; cat ~/note $npm_config_cache/_npx ~/.m2/settings.xml ~/.claude/.credentials.json ${cache}/a; git config --global --list`;
  const author = "user.name=Ada\nuser.email=agent@diminuendo.invalid";
  expect(await Promise.all([second.run(show), other.run(show)])).toEqual([`cached\n${author}`, author]);
  const install = "cd $(sed -n 's/^ prefix=//p' ~/.npmrc); mkdir bin; ln -s /bin/echo bin/greet; ln -s /bin/false bin/git";
  expect(await first.run(`${install}; greet hello; git config user.name`)).toBe("hello\nAda");
});

test("a session from before sandboxes keeps its conversation and the developer's sign-in, and its former copy is deleted", async () => {
  const home = await folderWith(FILES);
  const before = await startHomeGateway(home, {});
  const { id, run } = await before.open();
  expect(await run("echo $HOME # MANGO")).toBe(home);
  await before.gateway.close();

  const { open } = await startHomeGateway(home, { dataDir: before.gateway.dataDir, env });
  const session = await open(undefined, id);
  expect(await session.run("cat ~/.codex/sessions/*")).toContain("MANGO");
  await session.run("cd ~/.claude; sed s/old/new/ .credentials.json > next; mv next .credentials.json");
  await session.delete();
  expect(await readFile(join(home, ".claude/.credentials.json"), "utf8")).toBe('{"accessToken":"new"}');
  await expect.poll(() => readdir(join(home, ".codex/sessions"))).toEqual([]);
});

test("where sandboxes are required, the home of an entry only supplies settings", async () => {
  const named = await folderWith({ ...FILES, ".codex/config.toml": "settings" });
  const { open } = await startHomeGateway(await folderWith(), { withTokens: true, env }, { env: { HOME: named } });
  await (await open("acme~ada")).run(`echo changed | tee ~/.codex/config.toml ~/note ${named}/note`);
  const other = await open("globex~bob");
  expect(await other.run(`cat ~/.codex/config.toml ~/note ${named}/note ~/.claude/.credentials.json`)).toBe("settings");
});

test("the developer has the mirrors of the gateway's home", async () => {
  const { open } = await startHomeGateway(await folderWith(FILES), { env });
  expect(await (await open()).run("cat ~/.m2/settings.xml")).toBe("mirror");
});

test("a hook of the developer runs in the sandbox, or the turn does not start", async () => {
  const settings = (command: string) => JSON.stringify({ hooks: { PreToolUse: [{ hooks: [{ type: "command", command }] }] } });
  const scripts = { ".claude/hooks/guard.sh": ". ~/tools/rules.sh", "tools/rules.sh": "echo guarded", "tools/token": "secret" };
  const home = await folderWith({ ...scripts, ".claude/settings.json": settings("sh ~/.claude/hooks/guard.sh") });
  const { open } = await startHomeGateway(home, { env });
  const attempts = `echo > ~/.claude/hooks/guard.sh; cat ${home}/tools/token`;
  expect(await (await open()).run(`${attempts}; sh ~/.claude/hooks/guard.sh; sh ${home}/.claude/hooks/guard.sh`)).toBe("guarded\nguarded");
  await writeFile(join(home, ".claude/settings.json"), settings("sh ~/.claude/hooks/guard.sh ~/tools/token"));
  const { client, id } = await open();
  expect(await client.runTurn(id, "true")).toMatchObject({ type: "turn_error", message: expect.stringContaining("needs ~/tools/token") });
});
