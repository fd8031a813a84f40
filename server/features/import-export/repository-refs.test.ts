import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { expect, test } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import { sh } from "../../sessions/restoring/testing/git-work.ts";
import { createRepository, runShell, shellAgents } from "../../test/fixtures/git-repository.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { findStoredRefs } from "./repository-refs.ts";
import { archiveOf, entriesOf } from "./testing/archives.ts";
import { TransferClient } from "./testing/transfer-client.ts";

const WORK = `git config user.name Ada; git config user.email ada@example.com; echo 0 > a; git add a; git commit -qm Zero
  git checkout -qb idea/ü; echo idea > a; git commit -qam Idea; git checkout -q --detach; git commit -q --allow-empty -m Tagged
  git tag -am Release v1; git tag light HEAD~2; git notes add -m Note; git checkout -q --detach HEAD~2; git commit -q --allow-empty -m Detached
  echo one > a; git stash -q; echo two > a; git add a; echo new > b; git stash push -qum 'with "b"'; echo staged > a; git add a; echo last > a`;
const STATE = `git for-each-ref refs/heads refs/tags refs/notes refs/stash; git stash list --date=raw --format='%H %gd %gn %gs'
  git status --porcelain=v2 --branch; git show idea/ü:a stash@{1}:a stash^2:a stash^3:b; git fsck --no-dangling --no-progress 2>&1`;

async function started() {
  const gateway = await useGateway({ catalogue: shellAgents() });
  const inWorkspace = (id: string, script: string) => sh(join(gateway.dataDir, "sessions", id, "workspace"), script);
  return { gateway, inWorkspace, ada: new TransferClient(gateway) };
}

async function cloned({ ada }: { ada: TransferClient }): Promise<string> {
  const { id: repositoryId } = await ada.call("POST", "repositories", { kind: "folder", location: await createRepository() });
  const { id } = await ada.call("POST", "sessions", { agentType: "shell", source: { repositoryId } });
  await expect.poll(() => ada.call("GET", `sessions/${id}`), { timeout: 20_000 }).toHaveProperty("source.state", "ready");
  return id;
}

test.each(["a clone", "its own repository"])("a session with %s keeps all refs and its stash, and the hash covers them", async (kind) => {
  const [here, there] = [await started(), await started()];
  const id = kind === "a clone" ? await cloned(here) : (await here.ada.call("POST", "sessions", { agentType: "shell" })).id;
  const state = here.inWorkspace(id, `git init -q; ${WORK}; ${STATE}`);
  expect(state).toMatch(/refs\/tags\/v1\n.*with "b"\n.*WIP.*\(detached\)\n1 MM .*idea\none\ntwo\nnew\n$/s);
  const { archive, problems, report } = await here.ada.export();
  expect([problems, (await there.ada.import(archive)).problems]).toEqual([[], []]);
  expect(there.inWorkspace(id, STATE)).toBe(state);
  expect((await there.ada.export()).report?.contentHash).toBe(report?.contentHash);
  there.inWorkspace(id, "git stash drop -q stash@{1}");
  expect((await there.ada.export()).report?.contentHash).not.toBe(report?.contentHash);

  // The first turn sets the clone up.
  const socket = await there.gateway.connect();
  await socket.join(id);
  const pop = "git reset -q --hard; git stash pop -q --index; cat a b; git show idea/ü:a; git stash list";
  expect(await runShell(socket, id, pop)).toBe("two\nnew\nidea");
});

test("the changes that an unfinished rebase has set aside arrive in the stash", async () => {
  const here = await started();
  const id = await cloned(here);
  here.inWorkspace(id, `${WORK}; git commit -qam Last; echo aside > a; git rebase -q --autostash idea/ü >/dev/null 2>&1 || true`);
  const { report } = await here.ada.import((await here.ada.export()).archive, { copyExisting: true });
  expect(here.inWorkspace(report?.sessionIds[0] ?? "", "git show stash:a stash@{1}:a")).toBe("aside\ntwo\n");
});

test("without a sandbox for git, the refs that the store lacks are named, until an export has stored them", async () => {
  const here = await started();
  const id = await cloned(here);
  here.inWorkspace(id, `${WORK}; git pack-refs --all; git tag -f light HEAD`);
  const folder = join(here.gateway.dataDir, "sessions", id);
  const store = await CheckpointStore.open(join(folder, "checkpoints"), null);
  const find = () => findStoredRefs(join(folder, "workspace"), store, stub({ branch: null }), new AbortController().signal);
  expect((await find()).otherRefs).toEqual(expect.arrayContaining(["refs/stash", "refs/heads/idea/ü", "refs/tags/v1"]));
  const entries = await entriesOf((await here.ada.export()).archive);
  const { refs, stash } = JSON.parse(String(entries[`sessions/${id}/session.json`])).checkpoints;
  expect(await find()).toEqual({ stored: { refs, stash }, otherRefs: [] });
});

test("a damaged branch is reported by an export, and a bad ref by an import, and the checkpoint arrives", async () => {
  const here = await started();
  const id = await cloned(here);
  here.inWorkspace(id, `${WORK}; rm -f .git/objects/$(git rev-parse idea/ü:a | sed 's|..|&/|')`);
  const { archive, problems } = await here.ada.export({ what: "session", sessionId: id });
  expect(problems).toEqual([expect.stringMatching(/^error.*not exported, such as .*refs\/heads\/idea\/ü/)]);
  const { "manifest.json": _manifest, ...entries } = await entriesOf(archive);
  const name = `sessions/${id}/session.json`;
  const outside = `refs/../../${randomUUID()}`;
  const changed = String(entries[name]).replace("refs/tags/light", outside);
  const imported = await here.ada.import(await archiveOf({ ...entries, [name]: changed }), { copyExisting: true });
  expect(imported.problems).toEqual([expect.stringContaining("lacks its other branches")]);
  expect(here.inWorkspace(imported.report?.sessionIds[0] ?? "", "git status --porcelain")).toBe("MM a\n");
});
