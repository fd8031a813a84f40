import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { sh } from "../../deliveries/testing/test-review.ts";
import { foreignVariables } from "../../folders/user-logins.ts";
import { ownLoginFor, readToken, webAddress } from "./own-login.ts";

async function folderWith(settings: string): Promise<{ location: string }> {
  const folder = await temporaryFolder();
  await writeFile(join(folder, "settings"), settings);
  await writeFile(join(folder, "ssh"), `case $2 in *work) echo hostname ssh.github.com;; *) echo "hostname \${2#*@}";; esac`);
  await sh(folder, "git init -q --template=; cat settings >> .git/config");
  vi.stubEnv("GIT_CONFIG_GLOBAL", "/dev/null");
  vi.stubEnv("GIT_SSH_COMMAND", "sh ./ssh");
  return { location: folder };
}

test("the web address of a remote follows aliases and rewrites, and has no password", async () => {
  const folder = await folderWith(`[url "git@work:"]\ninsteadOf = gh:\ninsteadOf = https://old.example/
    [credential "http://git.example:3000"]\nusername = ada\n`);
  const addresses = {
    "gh:acme/shop.git": "https://github.com/acme/shop",
    "https://old.example/acme/shop": "https://old.example/acme/shop",
    "https://ada:secret@gitlab.com/acme/web/shop.git/": "https://gitlab.com/acme/web/shop",
    "ssh://git@git.example:2222/acme/shop.git": "http://git.example:3000/acme/shop",
    "/srv/acme/shop.git": null,
    "file:///srv/acme/shop.git": null,
  };
  for (const [remote, address] of Object.entries(addresses)) expect(await webAddress(folder, remote), remote).toBe(address);
});

test("a user can agree only for a remote of the folder, whose server may have another web address", async () => {
  const folder = await folderWith('[remote "origin"]\nurl = git@ssh.example:acme/shop.git\n');
  expect(await ownLoginFor(folder, "https://example.com/git/acme/shop.git")).toEqual({
    remote: "https://ssh.example/acme/shop",
    location: "https://example.com/git/acme/shop",
  });
  for (const url of ["https://ssh.example/acme/other", "https://ada:secret@ssh.example/acme/shop", "shop"]) {
    await expect(ownLoginFor(folder, url)).rejects.toMatchObject({ data: { details: [{ path: "/ownLogin" }] } });
  }
});

test("git is asked for the login of the remote's account, and never prompts", async () => {
  const folder = await folderWith(`[core]\naskPass = echo\n[credential "https://ada@one.example"]\nhelper = "!echo password=secret #"\n`);
  const read = (remote: string) => readToken("git", folder, "https://one.example/a/b", remote);
  expect(await read("https://ada@one.example/a/b.git")).toBe("ada:secret");
  expect(await read("https://token:x-oauth-basic@one.example/a/b.git")).toBe("token");
  expect(await read("https://ada:secret@other.example/a/b.git")).toBeNull();
});

test("a token in a variable counts only for its own host", () => {
  expect(foreignVariables("git.example", {})).toEqual(expect.arrayContaining(["GH_ENTERPRISE_TOKEN", "GITLAB_TOKEN"]));
  expect(foreignVariables("git.example", { GITLAB_HOST: "https://git.example/", GH_HOST: "git.example" })).toEqual(["OAUTH_TOKEN"]);
  expect(foreignVariables("gitlab.com", {})).not.toContain("GITLAB_TOKEN");
});
