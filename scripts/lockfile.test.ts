import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { LOCKFILES, mend, missingOptionals } from "./lockfile.ts";

const read = (path: string) => readFileSync(new URL(`../${path}`, import.meta.url), "utf8");

/** A lock file with these packages. */
function lockfile(packages: Record<string, unknown>): string {
  return `${JSON.stringify({ name: "diminuendo", lockfileVersion: 3, packages }, null, 2)}\n`;
}

test.each(LOCKFILES)("%s needs no mending: otherwise run npm run lockfile", (path) => {
  const text = read(path);
  expect(mend(text) === text).toBe(true);
});

test.each(LOCKFILES)("%s names only npm's default registry, which npm maps to the configured one", (path) => {
  const hosts = [...read(path).matchAll(/"resolved": "\S+?:\/\/([^/]+)/g)].map((match) => match[1]);
  expect(new Set(hosts)).toEqual(new Set(["registry.npmjs.org"]));
});

test.each(LOCKFILES)("%s has the optional packages of every platform", (path) => {
  expect(missingOptionals(read(path))).toEqual([]);
});

test("a package with prebuilt binaries is not compiled", () => {
  const { packages } = JSON.parse(read("package-lock.json")) as { packages: Record<string, { gypfile?: boolean }> };
  expect(packages["node_modules/better-sqlite3"]?.gypfile).toBe(false);
});

test.each(LOCKFILES)("every package in %s that comes from a registry has a checksum", (file) => {
  const { packages } = JSON.parse(read(file)) as { packages: Record<string, { integrity?: string; link?: boolean }> };
  const installed = Object.entries(packages).filter(([path, { link }]) => path.includes("node_modules/") && !link);
  expect(installed.filter(([, { integrity }]) => !integrity?.startsWith("sha512-")).map(([path]) => path)).toEqual([]);
});

test.each([
  ["node_modules/ws", {}, "ws/-/ws-1.0.0.tgz"],
  ["node_modules/ws", { resolved: "http://registry.example/npm/ws.tgz" }, "ws/-/ws-1.0.0.tgz"],
  ["clients/typescript/node_modules/a/node_modules/@types/ws", {}, "@types/ws/-/ws-1.0.0.tgz"],
  ["node_modules/alias", { name: "@types/ws" }, "@types/ws/-/ws-1.0.0.tgz"],
])("mending gives %s with %j its default address", (path, fields, address) => {
  const locked = { version: "1.0.0", integrity: "sha512-ws", ...fields };
  const { packages } = JSON.parse(mend(lockfile({ [path]: locked }))) as { packages: unknown };
  expect(packages).toEqual({ [path]: { ...locked, resolved: `https://registry.npmjs.org/${address}` } });
});

test("mending leaves packages alone that come from no registry", () => {
  const before = lockfile({
    "": { name: "diminuendo" },
    "clients/typescript": { name: "@diminuendo/sdk", version: "1.0.0" },
    "node_modules/@diminuendo/sdk": { resolved: "clients/typescript", link: true },
    "node_modules/a/node_modules/bundled": { version: "1.0.0", inBundle: true },
    "node_modules/cloned": { version: "1.0.0", resolved: "git+https://git.example/cloned.git#1234567" },
  });
  expect(mend(before)).toBe(before);
});

test("mending tells npm wherever better-sqlite3 stands that it is not to be compiled", () => {
  const before = lockfile({
    "node_modules/better-sqlite3": { version: "13.0.0" },
    "node_modules/other/node_modules/better-sqlite3": { version: "12.0.0", gypfile: true },
    "node_modules/not-better-sqlite3": { version: "1.0.0" },
  });
  const { packages } = JSON.parse(mend(before)) as { packages: Record<string, { gypfile?: boolean }> };
  expect(Object.values(packages).map(({ gypfile }) => gypfile)).toEqual([false, false, undefined]);
});

test("mending twice is mending once", () => {
  const before = lockfile({ "node_modules/better-sqlite3": { resolved: "https://registry.example/better-sqlite3.tgz" } });
  expect(mend(mend(before))).toBe(mend(before));
});

test("an optional package that the lock file leaves out is named", () => {
  const packages = {
    "node_modules/rolldown": { optionalDependencies: { "@rolldown/linux-x64": "1.0.0", "@rolldown/darwin-arm64": "1.0.0" } },
    "node_modules/@rolldown/linux-x64": { version: "1.0.0", optional: true },
  };
  expect(missingOptionals(lockfile(packages))).toEqual(["@rolldown/darwin-arm64"]);
});
