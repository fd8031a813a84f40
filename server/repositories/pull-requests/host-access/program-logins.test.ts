import { readFile, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { listening } from "../../../test/fixtures/company-network.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { sh } from "../../deliveries/testing/test-review.ts";
import { gitForServers, mirrorGitWithLogins } from "../../folders/folder-servers.ts";
import { MockHost } from "../testing/mock-hosts.ts";
import { CodeHosts } from "./code-hosts.ts";
import { offeringAccounts, withAccount } from "./gh-accounts.ts";

const ADDRESS = "https://git.example/acme/shop";
const GH = `case "$2 $6" in
  "token ") echo of-home;;
  "token work") echo of-work;;
  "status ") printf '  %s to git.example account %s (keyring)\\n  - Active account: %s\\n' \\
    "Logged in" home true "Logged in" work false "Failed to log in" old false >&2; exit 1;;
  *) exit 1;;
esac`;

/** Returns a folder with an agreement, whose user has these programs and a credential helper. */
async function folderWith({ gh = "exit 1", glab = "exit 1" }, address = ADDRESS) {
  const location = await temporaryFolder();
  await sh(location, `git init -q --template=; git remote add origin ${address}`);
  for (const [name, script] of Object.entries({ gh, glab })) {
    await writeFile(join(location, name), `#!/bin/sh\ncd ${location}\n${script}`, { mode: 0o755 });
  }
  await writeFile(join(location, "settings"), '[credential]\nhelper = "!echo username=ada; echo password=of-git #"');
  vi.stubEnv("PATH", `${location}:${process.env["PATH"]}`);
  vi.stubEnv("GIT_CONFIG_GLOBAL", join(location, "settings"));
  return { location, ownLogin: { remote: address, location: address } };
}

async function loginOf(git: ReturnType<typeof gitForServers>, url = ADDRESS): Promise<string> {
  return (await git).text(["credential", "fill"], { input: `url=${url}\n\n` });
}

test("the other valid accounts of gh are offered and can be chosen, but only with an agreement", async () => {
  const folder = await folderWith({ gh: GH });
  const offers = async (fields: object) =>
    (await offeringAccounts(new GatewayError("INTEGRATION_REFUSED", "No."), { ...folder, ...fields })).data.details;
  expect(await offers({})).toEqual([{ path: "/ownLoginAccount", message: "may be work" }]);
  expect(await offers({ ownLogin: await withAccount(folder, "work") })).toMatchObject([{ message: "may be home" }]);
  expect(await offers({ ownLogin: null })).toBeUndefined();
  await expect(withAccount(folder, "other")).rejects.toThrow("gh has no account other");
  await expect(withAccount({ ...folder, ownLogin: null }, "work")).rejects.toMatchObject({ code: "INVALID_MESSAGE" });
});

test.each([true, false])("git uses the chosen account only at its host, until the remote changes; trusted: %s", async (isTrusted) => {
  const agreed = { ...(await folderWith({ gh: GH })), isTrusted };
  const chosen = { ...agreed, ownLogin: await withAccount(agreed, "work") };
  expect(await loginOf(gitForServers(agreed))).toContain("of-git");
  expect(await loginOf(gitForServers(chosen))).toContain("of-work");
  expect(await loginOf(mirrorGitWithLogins(chosen, join(chosen.location, ".git")))).toContain("of-work");
  expect(await loginOf(gitForServers(chosen), "https://other.example/acme/shop")).toContain("of-git");
  await sh(chosen.location, `git remote set-url origin ${ADDRESS}-2`);
  expect(await loginOf(gitForServers(chosen))).toContain("of-git");
});

test.each([
  ["gh", 'echo "of-gh$GH_ENTERPRISE_TOKEN"'],
  ["glab", 'test "$1" = auth && echo "Logged in to $4" >&2 || printf "Warning\\nof-glab\\n"'],
])("git whose helper has no login uses that of %s without storing it, but only with an agreement and at its host", async (name, script) => {
  const agreed = await folderWith({ [name]: script });
  await writeFile(join(agreed.location, "settings"), `[credential]\nhelper = store --file ${agreed.location}/stored`);
  vi.stubEnv("GH_ENTERPRISE_TOKEN", "-of-another-host");
  const login = await loginOf(gitForServers(agreed));
  expect(login).toMatch(new RegExp(`^password=of-${name}$`, "m"));
  await (await gitForServers(agreed)).text(["credential", "approve"], { input: `${login}\n\n` });
  await expect(loginOf(gitForServers(agreed), "https://other.example/acme/shop")).rejects.toThrow();
  await expect(loginOf(gitForServers({ ...agreed, ownLogin: null }))).rejects.toThrow();
});

test("git does not get the token of glab for a host that glab is not logged in to", async () => {
  const agreed = await folderWith({ glab: "echo of-all-hosts" });
  await writeFile(join(agreed.location, "settings"), "");
  await expect(loginOf(gitForServers(agreed))).rejects.toThrow();
});

test("a denial has the host's link, and no other login replaces the chosen account", async () => {
  const link = `https://git.example/orgs/acme/sso?authorization_request=${"A5PN".repeat(40)}`;
  const tokens = new Set<string | undefined>();
  const server = createServer(({ headers }, response) => {
    tokens.add(headers.authorization?.split(" ")[1]);
    response.writeHead(403, { "content-type": "application/json", "x-github-sso": `required; url=${link}` }).end('{"message":"SAML"}');
  });
  const address = `http://127.0.0.1:${await listening(server)}/acme/shop`;
  const folder = await folderWith({ gh: GH }, address);
  const chosen = { ...folder, ownLogin: await withAccount(folder, "work") };
  await expect(new CodeHosts(stub({})).ofOwnLogin("acme", chosen, address, address)).rejects.toThrow(`${link} `);
  expect([...tokens]).toEqual(["of-work"]);
});

test.each([true, false])("glab refreshes an expired login once; with success: %s", async (succeeds) => {
  const host = await MockHost.start();
  const address = host.location.replace(/\.git$/, "");
  const glab = `if test "$1" = auth; then echo ${succeeds ? host.token : "invalid"} >> renewed; else cat renewed || echo expired; fi`;
  const folder = await folderWith({ glab }, address);
  const opening = new CodeHosts(stub({})).ofOwnLogin("acme", folder, address, address);
  if (succeeds) expect(await (await opening).openFor("fix")).toEqual([]);
  else await expect(opening).rejects.toThrow(/repository\. GitLab reports: .*glab auth login/);
  expect(await readFile(join(folder.location, "renewed"), "utf8")).toMatch(/^.+\n$/);
});

test("a token that a repository has accepted is tested again only after a minute, and another one at once", async () => {
  const host = await MockHost.start();
  const address = host.location.replace(/\.git$/, "");
  const folder = await folderWith({ glab: `cat token || echo ${host.token}` }, address);
  const hosts = new CodeHosts(stub({}));
  const countTests = async () => {
    await hosts.ofOwnLogin("acme", folder, address, address);
    return host.answered.filter((line) => line.includes("merge_requests")).length;
  };
  expect([await countTests(), await countTests()]).toEqual([1, 1]);
  const now = performance.now.bind(performance);
  vi.spyOn(performance, "now").mockImplementation(() => now() + 60_000);
  expect(await countTests()).toBe(2);
  await writeFile(join(folder.location, "token"), "revoked");
  await expect(countTests()).rejects.toThrow("rejects your login");
});
