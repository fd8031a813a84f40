import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, readFile, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { promisify } from "node:util";
import { rolldown } from "rolldown";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { InstalledPackage } from "../../../scripts/build/testing/installed-package.ts";

const MODULES = join(import.meta.dirname, "../../../node_modules");
const installed = await InstalledPackage.make("packages/rooms");
const { project } = installed;
const run = (...args: string[]) => promisify(execFile)(process.execPath, args, { cwd: project });
afterAll(() => installed[Symbol.asyncDispose]());

const readme = await readFile(join(installed.folder, "README.md"), "utf8");
const programs = Array.from(
  readme.matchAll(/(?:Save as `(.+)`:\n\n)?```typescript\n(.*?(?:\n.*?)*?)```/g),
  ([, name, code = ""], index) => ({
    name: name ?? `example-${index}.ts`,
    code,
  }),
);
await mkdir(join(project, "node_modules/@types"));
for (const name of ["zod", "@types/node"]) await symlink(join(MODULES, name), join(project, "node_modules", name));
await writeFile(join(project, "package.json"), '{"type":"module"}');
for (const { name, code } of programs) await writeFile(join(project, name), code);

test("the chat of the README runs from the packed package", async () => {
  const start = (port: string, ...args: string[]) => {
    const child = spawn(process.execPath, args, { cwd: project, env: { PORT: port }, stdio: ["pipe", "pipe", "inherit"] });
    onTestFinished(() => void child.kill());
    let output = "";
    child.stdout.on("data", (chunk) => {
      output += chunk;
    });
    return { child, output: () => output };
  };
  const server = start("0", "server.ts");
  await expect.poll(server.output).toMatch(/port: \d+/);
  const port = /port: (\d+)/.exec(server.output())?.[1] ?? "";
  const ada = start(port, "chat.ts", "Ada");
  ada.child.stdin.write("Good evening\n");
  await expect.poll(ada.output).toBe("Ada: Good evening\n");
  const ben = start(port, "chat.ts", "Ben");
  ben.child.stdin.write("/people\n");
  for (const { output } of [ada, ben]) await expect.poll(output).toBe("Ada: Good evening\nBen: /people\nserver: 2 here\n");
  ben.child.stdin.end();
  expect(await once(ben.child, "exit")).toEqual([0, null]);
});

test("the programs of the README compile against the package, and a wrong event does not", async () => {
  expect(programs.map(({ name }) => name)).toEqual(["server.ts", "chat.ts", "example-2.ts"]);
  await writeFile(join(project, "wrong.ts"), programs[1]?.code.replace('trigger("message"', 'trigger("mesage"') ?? "");
  const options = "--noEmit --strict --module nodenext --target es2024 --types node --allowImportingTsExtensions".split(" ");
  const files = [...programs.map(({ name }) => name), "wrong.ts"];
  const tsc = spawn(process.execPath, [join(MODULES, "typescript/bin/tsc"), ...options, ...files], { cwd: project });
  expect((await text(tsc.stdout)).trim().split("\n")).toEqual([expect.stringMatching(/^wrong\.ts.*"mesage"/)]);
});

test("the client bundles for browsers without anything of Node.js", async () => {
  await writeFile(join(project, "page.js"), 'export * from "@diminuendo/rooms/client";');
  await using bundle = await rolldown({ input: join(project, "page.js"), platform: "browser" });
  const [chunk] = (await bundle.generate({ minify: true })).output;
  expect([chunk.imports, chunk.exports.sort()]).toEqual([[], ["DialogueError", "createDialogueClient"]]);
  expect(chunk.code.length).toBeLessThan(60_000);
});

test("CommonJS can require it, and a folder names the package that it needs", async () => {
  const program = 'require("@diminuendo/rooms").createDialogue({ rooms: {}, folder: "data" })';
  await expect(run("--input-type=commonjs", "-e", program)).rejects.toThrow("Install it with: npm install better-sqlite3");
});
