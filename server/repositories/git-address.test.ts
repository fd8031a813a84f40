import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { stub } from "../core/request/testing/access-checks.ts";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { publicUrl } from "./folders/folder-servers.ts";
import {
  basicAuthorization,
  gitEnvironment,
  gitHostOf,
  githubVariables,
  isSameRepository,
  repositoryAt,
  serverLocation,
  urlAtServer,
} from "./git-address.ts";
import { readOnlyGit } from "./remotes/proxy/push-guard.ts";

const PROXY = "http://127.0.0.1:4000/git/-";
const ACCESS = { url: PROXY, header: "key: secret" };

test.each([
  ["https://api.github.com", "https://github.com"],
  ["https://github.acme.example/api/v3", "https://github.acme.example"],
  ["https://api.acme.ghe.com", "https://acme.ghe.com"],
])("the repositories of %s are at %s", (apiUrl, host) => {
  expect(gitHostOf(apiUrl)).toBe(host);
});

test.each([
  ["https://github.com/acme/website.git", `${PROXY}/acme/website.git`],
  ["https://github.com/acme/website", `${PROXY}/acme/website`],
  ["git@github.com:acme/website.git", `${PROXY}/acme/website.git`],
  ["ssh://git@github.com/acme/website", `${PROXY}/acme/website`],
  ["https://github.com/globex/website", "https://github.com/globex/website"],
  ["https://github.com/acme/website-docs", "https://github.com/acme/website-docs"],
  ["https://github.com/acme/website_old", "https://github.com/acme/website_old"],
  ["https://example.com/acme/website", "https://example.com/acme/website"],
])("git finds %s at %s", async (url, expected) => {
  const environment = gitEnvironment(ACCESS, "https://github.com/acme/website.git");
  const { stdout } = await promisify(execFile)("git", ["ls-remote", "--get-url", url], { env: { ...process.env, ...environment } });
  expect(stdout.trim()).toBe(expected);
});

test("a submodule is at the server of its repository in any form of URL, and no other server is", () => {
  const at = (url: string) => urlAtServer("https://git.example:8443/acme/shop.git", url);
  const own = [
    "../lib.git",
    "./../lib.git",
    "git@GIT.example:/acme/lib.git",
    "https://git.example:8443/acme/lib.git/",
    "gitea@git.example:acme/lib.git",
    "ssh://git@git.example:2222/acme/lib.git",
  ];
  expect(own.map(at)).toEqual(own.map(() => "https://git.example:8443/acme/lib.git"));
  const other = [
    "",
    "/acme/lib",
    "//other.example/lib",
    "git@other.example:lib",
    "https://git.example/lib",
    "http://git.example:8443/lib",
    "ext::sh",
  ];
  expect(other.map(at)).toEqual(other.map(() => null));
});

test("a location is stored without needless slashes, if it has as many parts as its kind needs and nothing else", () => {
  const host = "https://git.example";
  expect(serverLocation("github", `${host}//acme/shop.git/`)).toBe(`${host}/acme/shop.git`);
  expect(serverLocation("git", `${host}/shop`)).toBe(`${host}/shop`);
  for (const kind of ["git", "gitlab", "gitea"] as const) expect(serverLocation(kind, `${host}/a/b/c`)).toBe(`${host}/a/b/c`);
  const paths = [
    ["git", ""],
    ["github", "a"],
    ["gitlab", "a"],
    ["gitea", "a"],
    ["github", "a/b/c"],
    ["git", "a?b"],
    ["git", "a#b"],
    ["gitlab", "a/b/-/tree"],
  ] as const;
  for (const [kind, path] of paths) expect(() => serverLocation(kind, `${host}/${path}`), `${kind} ${path}`).toThrow("URL of a repository");
  for (const login of ["ada", ":pw"])
    expect(() => serverLocation("git", `https://${login}@git.example/a`)).toThrow("user name or password");
  expect(() => serverLocation("git", "ftp://git.example/a")).toThrow("must be an HTTPS URL.");
  for (const ssh of [" git@git.example:a/b", "ssh://git@git.example:22/a/b"])
    expect(() => serverLocation("git", ssh)).toThrow(`Use ${host}/a/b,`);
});

test("the kind of a server decides on the case of names and on the user of a token", () => {
  const kinds = ["git", "folder", "github", "gitlab", "gitea"] as const;
  expect(kinds.filter((kind) => isSameRepository({ kind, location: "a/Shop.git" }, "A/shop"))).toEqual(["github", "gitlab", "gitea"]);
  const logins = [basicAuthorization("github", "pw"), basicAuthorization("gitlab", "pw"), basicAuthorization("github", "ada:pw")];
  expect(logins).toEqual(["x-access-token:pw", "oauth2:pw", "ada:pw"].map((login) => `Basic ${btoa(login)}`));
  expect(repositoryAt("https://git.example/root/acme/my.github.io.git/")).toEqual({ owner: "acme", name: "my.github.io" });
});

test("in a read-only session, pushes to the origin reach the proxy, and all others lead nowhere", async () => {
  const environment = gitEnvironment(ACCESS, "https://git.example/acme/shop.git");
  const provided = (restrictions: object | null) => readOnlyGit(stub({ session: { restrictions } }), stub({ environment }));
  expect([await provided(null), await provided({ hosts: [] })]).toEqual([{}, {}]);
  const others = ["https://git.example/acme/other", "http://a.example/b", "ssh://a.example/b", "git://a.example/b", "git@a.example:b"];
  const gitAccess = ["https://git.example/acme/shop.git", "https://git.example/acme/shop-docs", ...others]
    .map((url, index) => `[remote "r${index}"]\nurl = ${url}\n`)
    .join("");
  const env = { ...process.env, ...(await provided({ git: "read" })).environment };
  const script = 'git init -q --template=; echo "$1" >> .git/config; git remote -v';
  const { stdout } = await promisify(execFile)("sh", ["-ec", script, "sh", gitAccess], { cwd: await temporaryFolder(), env });
  expect(stdout).toContain(`r0\t${PROXY}/acme/shop.git (fetch)\nr0\t${PROXY}/acme/shop.git (push)\n`);
  expect(stdout).toContain(`r1\t${PROXY}/acme/shop-docs (push)\n`);
  expect(stdout.match(/\tthis-session-is-read-only::\S+ \(push\)/g)).toHaveLength(others.length);
});

test.for([
  ["https://token@github.com/acme/shop.git", "https://github.com/acme/shop.git", "github.com/acme/shop"],
  ["https://ada:p@s/s@git.example:8443/acme/shop?key=1", "https://git.example:8443/acme/shop", "git.example:8443/acme/shop"],
  ["ssh://git:secret@ssh.github.com:443/acme/shop", "ssh://git@ssh.github.com:443/acme/shop", "acme/shop"],
  ["git@github.com-work:acme/shop.git", "git@github.com-work:acme/shop.git", "acme/shop"],
  ["work:acme/web/shop", "work:acme/web/shop", undefined],
  ["../shop.git", "/acme/shop.git", undefined],
] as const)("the remote %s of a folder is %s in a clone, and %s for gh", ([given, url, repository]) => {
  expect([publicUrl("/acme/folder", given), githubVariables(url).GH_REPO]).toEqual([url, repository]);
});
