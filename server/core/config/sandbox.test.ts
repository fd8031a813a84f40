import { expect, test } from "vitest";
import { readConfig } from "./environment.ts";

test.each([
  ["SANDBOX", "on"],
  ["SANDBOX_COMMAND", "podman run 'image"],
  ["SANDBOX_COMMAND", " "],
  ["SANDBOX_HOSTS", ","],
  ["SANDBOX_GRANTABLE_HOSTS", "host"],
  ["SANDBOX_GRANTABLE_HOSTS", "public,localhost:5432"],
  ["SANDBOX_GRANTABLE_HOSTS", "https://example.com"],
  ["SANDBOX_HOSTS", "host,example.com"],
  ["SANDBOX_READ", "/srv/tools,~/tools"],
  ["SANDBOX_PROCESSES", "0"],
  ["SANDBOX_PROCESSES", "1e3"],
  ["SANDBOX_MEMORY", "4GB"],
  ["SANDBOX_MEMORY", "4096"],
  ["SANDBOX_DISK_RESERVE", "-1"],
])("%s=%j is rejected", (name, value) => {
  expect(() => readConfig({ SANDBOX: "auto", [name]: value })).toThrow(new RegExp(`^${name}: [^\\n]+$`));
});

test("a setting is rejected while sandboxes are off", () => {
  expect(() => readConfig({ SANDBOX_MEMORY: "1GiB" })).toThrow(
    "SANDBOX_MEMORY: must not be set with SANDBOX=off, the default in dev mode.",
  );
});

test("SANDBOX_COMMAND has the quotes of a shell, and expands nothing", () => {
  const SANDBOX_COMMAND = String.raw` run  --name="a \"b\""'c d' e\ f "" $HOME '\n'`;
  expect(readConfig({ SANDBOX: "auto", SANDBOX_COMMAND }).sandbox.command).toEqual(["run", '--name=a "b"c d', "e f", "", "$HOME", "\\n"]);
});
