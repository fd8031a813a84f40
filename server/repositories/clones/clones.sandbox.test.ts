import { existsSync } from "node:fs";
import { mkdir, symlink } from "node:fs/promises";
import { join, relative, resolve } from "node:path";
import { expect, test } from "vitest";
import { createRepository, git, registerRepository } from "../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { fingerprint, startClones } from "./testing/test-clones.ts";

async function sandboxed() {
  const started = await startClones({ SANDBOX: "required", SANDBOX_HOSTS: "none" });
  const { gateway, client, open } = started;
  const folder = await createRepository();
  const repository = { kind: "folder", location: folder, setupCommand: "git log -1 --format=%s" } as const;
  const session = await open({ source: { repositoryId: (await registerRepository(gateway, repository)).id } });
  const rewindLastTurn = async () => {
    const turnId = client.heard.findLast((event) => event.type === "turn_started")?.turnId;
    const response = await gateway.request("POST", `/api/v1/sessions/${session.id}/rewind`, { body: { turnId } });
    expect(response.ok, await response.text()).toBe(true);
  };
  return { ...started, ...session, folder, rewindLastTurn };
}

test("an agent that deletes all it can changes neither the folder nor the mirror, and a rewind restores its work", async () => {
  const { client, shell, id, workspace, folder, rewindLastTurn } = await sandboxed();
  const state = "git fetch -q origin; git status -sb; git log --format='%s %ae'; git rev-parse origin/main";
  const before = await shell(id, `echo a > a; git add a; git commit -qm Work; echo b > b; ${state}`);
  expect(before).toMatch(/^## diminuendo\/.*\n\?\? b\nWork .*\nFirst commit .*\n[0-9a-f]{40}$/);
  expect(await client.next("process.output")).toMatchObject({ data: "First commit\n" });
  const objects = resolve(workspace, ".git/objects", await shell(id, "cat .git/objects/info/alternates"));
  const protectedFiles = () => Promise.all([folder, join(objects, "..")].map(fingerprint));
  const files = await protectedFiles();

  const targets = `'${objects}/..' '${folder}'`;
  await shell(id, `git push -f origin HEAD:main; chmod -R u+w ${targets}; rm -rf '${objects}'/* '${folder}' .git ./*; true`);
  expect(existsSync(join(workspace, ".git"))).toBe(false);
  expect(await protectedFiles()).toEqual(files);
  await rewindLastTurn();
  expect(await shell(id, state)).toBe(before);
});

test("hooks, filters and nested repositories of an agent run nothing outside of the sandbox", async () => {
  const { gateway, shell, id, folder, rewindLastTurn } = await sandboxed();
  const marker = join(await temporaryFolder(), "ran");
  const plant = `mkdir -p hooks; for name in post-checkout post-merge reference-transaction post-index-change; do
      printf '#!/bin/sh\\ntouch ${marker}\\nexit 0\\n' > hooks/$name; chmod +x hooks/$name; done
    echo '* filter=x' > .gitattributes; git add -A; git commit -qm Hooks
    for key in filter.x.clean filter.x.smudge core.fsmonitor; do git config $key 'touch ${marker}; cat'; done
    git config core.hooksPath hooks; echo more >> .gitattributes`;
  await shell(id, `(git init -q nested; cd nested; ${plant}); echo nested/ >> .git/info/exclude; ${plant}; : > .git/info/exclude`);
  await shell(id, "echo change >> README.md");
  await rewindLastTurn();
  expect((await gateway.request("POST", `/api/v1/sessions/${id}/fork`, { body: {} })).ok).toBe(true);
  const changes = await gateway.request("GET", `/api/v1/sessions/${id}/changes`);
  const { head: commit } = (await changes.json()) as { head: string };
  await git(folder, "config", "core.hooksPath", "hooks");
  const merge = await gateway.request("POST", `/api/v1/sessions/${id}/deliveries`, { body: { commit, how: "merge" } });
  expect(merge.ok, await merge.text()).toBe(true);
  expect([join(folder, "hooks/post-merge"), marker].map(existsSync)).toEqual([true, false]);
});

test.for([
  ["required", "data"],
  ["required", "data/sessions"],
  ["off", "data/sessions"],
] as const)("with SANDBOX=%s, a clone finds its mirror if DATA_DIR is relative and %s is a link", async ([SANDBOX, link]) => {
  const root = await temporaryFolder();
  for (const path of [join(root, link, ".."), join(root, "on/another/disk")]) await mkdir(path, { recursive: true });
  await symlink(join(root, "on/another/disk"), join(root, link));
  const { gateway, open, shell } = await startClones(
    SANDBOX === "off" ? {} : { SANDBOX, SANDBOX_HOSTS: "none" },
    relative(".", join(root, "data")),
  );
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: await createRepository() });
  const { id } = await open({ source: { repositoryId } });
  expect(await shell(id, "git log --format=%s; echo a > a")).toBe("First commit");
  expect(await (await gateway.request("GET", `/api/v1/sessions/${id}/changes`)).json()).toMatchObject({ items: [{ path: "a" }] });
});

test("the output of a set-up command names a host that the sandbox has rejected, once", async () => {
  const { gateway, client, open, shell } = await startClones({
    SANDBOX: "required",
    SANDBOX_HOSTS: "none",
    SANDBOX_GRANTABLE_HOSTS: "public",
  });
  const setupCommand = "for try in 1 2; do git ls-remote https://packages.invalid/a; done";
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: await createRepository(), setupCommand });
  await shell((await open({ source: { repositoryId } })).id, "true");
  const output = client.heard.map((event) => (event.type === "process.output" ? event.data : "")).join("");
  expect(output.match(/hosts permit SESSION packages\.invalid/g)).toHaveLength(1);
  expect(client.heard.filter(({ type }) => type === "agent.notice")).toMatchObject([{ host: "packages.invalid:443", isGrantable: true }]);
});
