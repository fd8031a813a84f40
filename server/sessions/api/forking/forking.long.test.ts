import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Fork, Session } from "../../../../generated/gateway/types.ts";
import { commitFiles, createRepository, registerRepository, runShell, shellAgents } from "../../../test/fixtures/git-repository.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";

const STATE = "git status --porcelain; git log --format=%H; git ls-files --stage; readlink link; ./run.sh; cat .env";

async function started(files: Record<string, string>) {
  const gateway = await useGateway({ catalogue: shellAgents() });
  const client = await gateway.connect();
  const location = await createRepository(files);
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location });
  const joined = async (path: string, body: object) => {
    const session = (await (await gateway.request("POST", `/api/v1/${path}`, { body })).json()) as Session;
    await client.join(session.id);
    return { ...session, shell: (command: string) => runShell(client, session.id, command) };
  };
  const original = await joined("sessions", { agentType: "shell", source: { repositoryId } });
  const fork = (body: Fork = {}, id = original.id) => joined(`sessions/${id}/fork`, body);
  const lastSeq = () => client.eventsOf(original.id).at(-1)?.seq ?? 0;
  return { gateway, location, repositoryId, joined, original, fork, lastSeq };
}

test("a fork has HEAD, index, modes, links and ignored files as of its event, on its own branch", async () => {
  const { gateway, original, fork, lastSeq } = await started({ "a.txt": "a\n", "gone.txt": "gone\n" });
  const state = await original.shell(
    `ln -s a.txt link; git add link; git commit -qm Link; echo staged > a.txt; git add a.txt; echo changed > a.txt; rm gone.txt
     echo 'echo runs' > run.sh; chmod +x run.sh; mkdir -p .git/info; echo .env >> .git/info/exclude; echo own > .env
     ${STATE}`,
  );
  const seq = lastSeq();
  expect(state).toMatch(/^MM a.txt\n D gone.txt\n\?\? run.sh\n.*\na.txt\nruns\nown$/s);
  await original.shell("git add -A; git commit -qm Later; echo later > .env");
  const first = await fork({ seq });
  const second = await fork({ seq }, first.id);
  await gateway.request("DELETE", `/api/v1/sessions/${original.id}`);
  for (const { shell, source, id } of [first, second]) {
    expect(source?.branch).toContain(id.slice(0, 8));
    expect(await shell(`${STATE}; git branch --show-current; git rev-list --count origin/main`)).toBe(`${state}\n${source?.branch}\n1`);
  }
});

test("a fork of a session that is being cloned has its uncommitted files", async () => {
  const { location, repositoryId, joined, fork } = await started({ "a.txt": "a\n" });
  await writeFile(join(location, "a.txt"), "uncommitted\n");
  const { id, source } = await joined("sessions", { agentType: "echo", source: { repositoryId, includeUncommitted: true } });
  expect(source?.state).toBe("cloning");
  expect(await (await fork({ agentType: "shell" }, id)).shell("cat a.txt")).toBe("uncommitted");
});

test("a fork at an event without a checkpoint does not revert newer commits of the origin", async () => {
  const { gateway, location, original, fork, lastSeq } = await started({ "a.txt": "a\n", "login.js": "unsafe\n" });
  await original.shell("echo own >> a.txt");
  const seq = lastSeq();
  await commitFiles(location, { "login.js": "safe\n", "login.test.js": "test\n" }, "Fix");
  await original.shell("git pull -q --ff-only origin main");
  // A session of an older version has no checkpoints.
  await rm(join(gateway.dataDir, "sessions", original.id, "checkpoints", "refs", "checkpoints"), { recursive: true });
  await original.shell("echo later > later.txt");
  expect(await (await fork({ seq })).shell("git status --porcelain; git log --format=%s")).toBe(" M a.txt\nFirst commit");
});
