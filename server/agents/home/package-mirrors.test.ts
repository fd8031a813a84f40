import { writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { expect, test } from "vitest";
import { findPackageMirrors } from "./package-mirrors.ts";
import { folderWith } from "./testing/folder-with.ts";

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
  const { files, readable, notices, ...variables } = await findPackageMirrors(home, gateway, { GOPROXY: "of the entry" });
  expect(files.map(({ path }) => path)).toEqual([".npmrc", ".config/pip/pip.conf", ".cargo/config.toml", ".gradle/init.d/a.gradle"]);
  expect(notices).toMatchObject([{ title: expect.stringMatching(/for example\.com stays .*\.netrc/) }]);
  expect([variables, readable.map((path) => basename(path))]).toEqual([
    { environment: wanted, secrets: ["token", "password"] },
    ["ca.pem"],
  ]);
});
