import { existsSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { backupOf, restored } from "../../app/commands/backup/testing/backup-commands.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { unruledEntries } from "../../core/storage/testing/unruled-entries.ts";
import { fakeDiskSpace } from "../../test/fixtures/disk-space.ts";
import { changeRows } from "../../test/fixtures/disk-state.ts";
import { createRepository, registerRepository, runShell, shellAgents } from "../../test/fixtures/git-repository.ts";
import { startTestGateway, type TestGatewayOptions } from "../../test/fixtures/test-gateway.ts";
import { checkpointed } from "./testing/checkpointed.ts";
import { FILES } from "./testing/test-workspace.ts";

const STATE = `git status --porcelain=v2 --branch --ignored; git ls-files -sv; git for-each-ref; git stash list; ${FILES}`;
const PATHS = ["a", "d", "d/b", "d/e/c", "new", "'d/ü\n x'", "d/a.env", "$(printf 'x\\377')"];
const STEPS = [
  ...["echo more >> @", ": > @", "rm -r @", "mkdir -p @/empty", "chmod 700 @", "chmod g+s @", "ln -sfn plain @", "ln @ hard"],
  ...["git add -f @", "git add -N @", "git commit -qam x", "echo s >> @; git stash -u", "git checkout -qb other", "git init -q @"],
  "seq 60000 > @",
  "git update-index --assume-unchanged @; echo h > @",
  "git update-index --skip-worktree @; rm @",
  "echo '* text' > .gitattributes; printf 'a\\r\\n' > @",
];

test("any workspace is the same after it was reduced and restored", async () => {
  const step = fc.tuple(fc.constantFrom(...STEPS), fc.constantFrom(...PATHS)).map(([line, path]) => `(${line.split("@").join(path)}) || :`);
  const isSame = fc.property(fc.array(step, { minLength: 6, maxLength: 14 }), async (steps) => {
    const { sh, reduce, restore } = await checkpointed(`${steps.join("\n")}\necho last > last`);
    const before = sh(STATE);
    await reduce();
    expect(sh("ls")).not.toContain("last");
    await restore();
    expect(sh(STATE)).toBe(before);
  });
  await fc.assert(isSame, { seed: 63, numRuns: 12 });
});

async function start(options: TestGatewayOptions = {}) {
  const gateway = await startTestGateway({ catalogue: shellAgents(), ...options });
  const [client, layout] = [await gateway.connect(), new Layout(gateway.dataDir)];
  const api = async (method: string, path: string, body?: object) => {
    const response = await gateway.request(method, `/api/v1/${path}`, { body });
    const text = await response.text();
    expect(response.ok, text).toBe(true);
    return JSON.parse(text);
  };
  const shell = (id: string, command: string) => client.join(id).then(() => runShell(client, id, command));
  const has = (id: string) => ["src", "node_modules"].filter((name) => existsSync(join(layout.workspace(id), name)));
  const reduced = (id: string) => expect.poll(() => has(id)).toEqual([]);
  const open = async () => {
    const location = await createRepository({ ".gitignore": "node_modules\n.env\n", "src/a": "a\n", "src/b": "b\n" });
    const setupCommand = "mkdir node_modules && echo library > node_modules/a && echo example > .env";
    const source = { repositoryId: (await registerRepository(gateway, { kind: "folder", location, setupCommand })).id };
    const { id } = await api("POST", "sessions", { agentType: "shell", source });
    const work = "git config user.name A; git config user.email a@example.com; echo stash > src/b; git stash -q; echo work > src/a";
    return { id, before: await shell(id, `${work}; echo mine > .env; ${STATE}`) };
  };
  return { gateway, client, layout, api, shell, has, reduced, open };
}

test("an archived session shows its changes as it is, and is restored for files, forks, hooks and turns", async () => {
  const { gateway, client, api, shell, has, reduced, open } = await start();
  const { id, before } = await open();
  const changes = await api("GET", `sessions/${id}/changes`);
  const reduce = async () => {
    await api("POST", `sessions/${id}/archive`);
    await reduced(id);
    await api("POST", `sessions/${id}/unarchive`);
  };
  await reduce();
  expect([await api("GET", `sessions/${id}/changes`), has(id)]).toEqual([changes, []]);
  expect(unruledEntries(gateway.dataDir)).toEqual([]);
  expect(await client.request({ type: "read_file", sessionId: id, path: "src/a" }, "file_content")).toMatchObject({ content: "work\n" });
  await reduce();
  expect(await shell((await api("POST", `sessions/${id}/fork`, {})).id, "cat src/a node_modules/a .env")).toBe("work\nlibrary\nmine");
  expect(await api("POST", "storage/free", { sessionId: id })).toMatchObject({ workspaces: [{ state: "reduced" }] });
  const { lastSeq: afterSeq } = await client.join(id);
  expect(await shell(id, STATE)).toBe(before);
  expect(JSON.stringify(await client.request({ type: "get_events", sessionId: id, afterSeq }, "events"))).not.toContain("file_changed");

  await shell(id, "mkdir -p .git/hooks; cd .git/hooks; printf '#!/bin/sh\\ncat node_modules/a' > pre-commit; chmod +x pre-commit");
  await reduce();
  await api("POST", `sessions/${id}/commits`, { message: "Work", tree: changes.to });
  expect(has(id)).toEqual(["src", "node_modules"]);
});

test("a backup has no dependencies, and an idle session is reduced after the grace period", async () => {
  const first = await start();
  const { id, before } = await first.open();
  mkdirSync(join(first.layout.home(id), ".cache/go-build"), { recursive: true });
  const { dataDir } = await restored((await backupOf(first.gateway.dataDir, { includesKeys: true })).file);
  expect(readdirSync(join(new Layout(dataDir).home(id), ".cache"))).toEqual([]);
  await first.gateway.close();
  changeRows(join(dataDir, "platform.db"), "DELETE FROM facts");
  fakeDiskSpace();
  const later = (periods: number) => start({ dataDir, now: () => Date.now() + periods * LIMITS.workspaceIdle });

  const upgraded = await later(2);
  const { id: automation } = await upgraded.api("POST", "automations", {
    name: "A",
    agentType: "shell",
    prompt: "git init -q; echo > src",
  });
  await upgraded.api("POST", `automations/${automation}/run`);
  const run = async () => (await upgraded.api("GET", `automations/${automation}/runs`)).items[0];
  await expect.poll(async () => existsSync(upgraded.layout.reduction((await run()).sessionId ?? id))).toBe(true);
  expect(upgraded.has(id)).toEqual(["src"]);
  await upgraded.gateway.close();

  await (await later(4)).reduced(id);
  const last = await start(await restored((await backupOf(dataDir, { includesKeys: true })).file));
  expect(await last.shell(id, STATE)).toBe(before);
});
