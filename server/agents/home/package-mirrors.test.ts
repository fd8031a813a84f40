import { writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { expect, test } from "vitest";
import { findPackageMirrors } from "./package-mirrors.ts";
import { folderWith } from "./testing/folder-with.ts";

const NETWORK = { sharesNetwork: false, hosts: ["public", "localhost:4873"] };

test("mirrors are found by file and by variable, with their certificates and logins, but without other secrets", async () => {
  const others = {
    ".netrc": "machine example.com password a\nmachine other.test password b",
    "cargo/credentials.toml": "",
    "ca.pem": "CERTIFICATE",
    "own.pem": "PRIVATE KEY",
  };
  const home = await folderWith({ ...others, "cargo/config.toml": "", "xdg/pip/pip.conf": "", ".gradle/init.d/a.gradle": "" });
  await writeFile(join(home, ".npmrc"), `cafile=${home}/ca.pem\nkeyfile=${home}/own.pem\n_authToken=\${NPM_TOKEN}\na=\${OPENAI_API_KEY}`);
  const wanted = { NPM_TOKEN: "token", PIP_INDEX_URL: "https://ada:password@example.com/simple" };
  const places = { CARGO_HOME: join(home, "cargo"), XDG_CONFIG_HOME: join(home, "xdg") };
  const gateway = { ...wanted, ...places, GOPROXY: "mine", OPENAI_API_KEY: "key", GITHUB_TOKEN: "other" };
  const { files, readable, notices, ...variables } = await findPackageMirrors(home, gateway, { GOPROXY: "of the entry" }, NETWORK);
  expect(files.map(({ path }) => path)).toEqual([".npmrc", ".config/pip/pip.conf", ".cargo/config.toml", ".gradle/init.d/a.gradle"]);
  expect(notices).toMatchObject([{ title: expect.stringMatching(/for example\.com stays .*\.netrc/) }]);
  expect([variables, readable.map((path) => basename(path))]).toEqual([
    { environment: wanted, secrets: ["token", "password"] },
    ["ca.pem"],
  ]);
});

test("mirrors on a port of localhost that the sandbox lacks are reported, without their logins", async () => {
  const home = await folderWith({
    ".npmrc": "registry=http://127.0.0.1:4873/\n; registry=http://localhost:1/",
    ".config/pip/pip.conf": "[global]\nindex-url = http://ada:password@localhost:3141/simple\nextra-index-url = https://example.com",
  });
  const noticesIn = async (network: typeof NETWORK) =>
    (await findPackageMirrors(home, { UV_DEFAULT_INDEX: "http://[::1]:8080" }, {}, network)).notices;
  expect(await noticesIn(NETWORK)).toMatchObject([{ title: expect.stringContaining("use localhost:3141,[::1]:8080, but") }]);
  expect(await noticesIn({ sharesNetwork: true, hosts: [] })).toEqual([]);
});
