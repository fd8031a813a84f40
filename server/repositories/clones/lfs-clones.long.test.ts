import { rm } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { commitFiles, createRepository, git, registerRepository } from "../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startClones } from "./testing/test-clones.ts";

testWith("git-lfs")(
  "an empty repository, submodules and files of Git LFS come from the folder, and a fork and a rewind have them",
  async () => {
    const { gateway, client, open, shell } = await startClones();
    const folder = await createRepository();
    await git(folder, "update-ref", "-d", "HEAD");
    const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder });
    expect(await git((await open({ source: { repositoryId, includeUncommitted: true } })).workspace, "status", "-s")).toBe("A  README.md");

    const library = await createRepository({ "lib.txt": "library\n" });
    for (const path of ["vendor/a lib", "absent"]) await git(folder, "-c", "protocol.file.allow=always", "submodule", "add", library, path);
    await git(folder, "lfs", "install", "--local");
    await commitFiles(folder, { ".gitattributes": "*.bin filter=lfs -text\n", "a.bin": "base\n" });
    await rm(join(folder, "absent"), { recursive: true });
    const { id, source } = await open({ source: { repositoryId } });
    expect(source?.message).toMatch(/^The submodule absent is empty\. It is not checked out[^.]+\.$/);
    const work = "touch a.bin; echo committed > b.bin; git add b.bin; git commit -qm B; echo untracked > c.bin";
    expect(await shell(id, `cat vendor/*/lib.txt a.bin; git status -s; ${work}`)).toBe("library\nbase");
    // The first checkpoint is not read from the files, and equals the next one, which is.
    const history = await (await gateway.request("GET", `/api/v1/sessions/${id}/events`)).text();
    const [first, beforeTurn] = history.match(/"checkpoint":"\w+"/g) ?? [];
    expect([first, beforeTurn]).toEqual([expect.any(String), first]);
    expect(client.heard.find((event) => event.type === "checkpoint.created")?.tree).toBe(await git(folder, "rev-parse", "HEAD^{tree}"));

    const fork = (await (await gateway.request("POST", `/api/v1/sessions/${id}/fork`, { body: {} })).json()) as { id: string };
    await shell(id, "rm -rf .git [bc].bin; echo changed > a.bin");
    const turnId = client.heard.findLast((event) => event.type === "turn_started")?.turnId;
    expect((await gateway.request("POST", `/api/v1/sessions/${id}/rewind`, { body: { turnId } })).status).toBe(202);
    const state = "cat vendor/*/lib.txt *.bin; git status -s; git cat-file --filters HEAD:b.bin";
    for (const one of [id, fork.id]) expect(await shell(one, state)).toBe("library\nbase\ncommitted\nuntracked\n?? c.bin\ncommitted");
  },
);

testWith("git-lfs")("a fork gets the files of Git LFS and the commits of submodules that the folder has not pulled", async () => {
  const { gateway, open, shell } = await startClones();
  const [server, library, folder] = [await createRepository(), await createRepository({ "lib.txt": "old\n" }), await temporaryFolder()];
  const local = ["-c", "protocol.file.allow=always"];
  await git(server, ...local, "submodule", "add", library, "lib");
  await git(server, "lfs", "install", "--local");
  await commitFiles(server, { ".gitattributes": "*.bin filter=lfs -text\n", "omitted.bin": "omitted\n" });
  await git(folder, ...local, "-c", "lfs.fetchexclude=*", "clone", "--recurse-submodules", server, ".");
  await git(folder, "lfs", "install", "--local");
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder });
  const { id } = await open({ source: { repositoryId, ref: "main" } });

  await commitFiles(library, { "lib.txt": "new\n" });
  await git(join(server, "lib"), ...local, "pull");
  await commitFiles(server, { "new, large.bin": "large\n" });
  await shell(id, "GIT_LFS_SKIP_SMUDGE=1 git pull -q --no-recurse-submodules origin main; git -C lib pull -q --rebase origin main");
  const fork = (await (await gateway.request("POST", `/api/v1/sessions/${id}/fork`, { body: {} })).json()) as { id: string };
  expect(await shell(fork.id, "cat lib/lib.txt new*.bin; head -c 7 omitted.bin")).toBe("new\nlarge\nversion");
});
