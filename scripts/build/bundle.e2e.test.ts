import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFile, cp, mkdir, mkdtemp, readFile, rm, symlink, utimes, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { text } from "node:stream/consumers";
import { pathToFileURL } from "node:url";
import { afterAll, expect, test } from "vitest";
import { digestOf, isCurrent, timesOf } from "../../packages/bundle/bundle.js";
import { bundleFiles, updateBundle } from "./bundle.ts";
import { CONCORDANCE, GATEWAY, ROOT } from "./bundles.ts";

const folder = await mkdtemp(join(tmpdir(), "bundle-"));
afterAll(() => rm(folder, { recursive: true, force: true }));

test("a copy of a bundled node serves calls and documents, and its stack traces name the sources", async () => {
  const output = join(folder, "concordance/dist");
  await updateBundle(CONCORDANCE);
  await cp(CONCORDANCE.folder, output, { recursive: true });
  for (const name of ["generated", "node_modules", "concordance/threads"]) {
    await symlink(join(ROOT, name), join(folder, name));
  }
  const program = pathToFileURL(join(output, "process.js")).href;

  const options = ["--bootstrap", "--listen", "127.0.0.1:0", "--data-dir", join(folder, "data"), "--until-stdin-ends"];
  const run = "import(process.argv[1]).then(({ serve }) => serve(process.argv.slice(2)))";
  const node = spawn(process.execPath, ["-e", run, "--", program, ...options], { stdio: ["pipe", "pipe", "inherit"] });
  const [line] = await once(node.stdout, "data");
  const url = /http:\S+/.exec(String(line))?.[0];
  const authorization = "Bearer dev";
  const entry = `${url}/api/v1/kv/tenant:a%2Fsettings/key`;
  const put = await fetch(entry, { method: "PUT", headers: { authorization, "content-type": "application/json" }, body: '{"value":1}' });
  const document = await fetch(`${url}/api/v1/openapi.json`);
  expect([put.status, document.status, await text(node.stdin.end() && node.stdout)]).toEqual([200, 200, ""]);

  const fail =
    "const [, traces, program] = process.argv; (await import(traces)).traceSources(new URL('.', program)); await (await import(program)).serve(null)";
  const traces = new URL("../../packages/bundle/stack-traces.js", import.meta.url).href;
  const failure = `${fail}.catch((error) => console.log(error.stack))`;
  const trace = execFileSync(process.execPath, ["--input-type=module", "-e", failure, "--", traces, program], { encoding: "utf8" });
  expect(trace).toMatch(/^TypeError: .*\n {4}at .*serve \(file:\S+\/concordance\/process\.ts:\d+:\d+\)\n/);
  const row = Number(/process\.ts:(\d+)/.exec(trace)?.[1]);
  expect((await readFile(join(ROOT, "concordance/process.ts"), "utf8")).split("\n")[row - 1]).toContain("args");
});

test.each([GATEWAY, CONCORDANCE])("bundle %# comes with the licence of each package in it", async (bundle) => {
  await updateBundle(bundle);
  const [files, read] = [await bundleFiles(bundle), (file: string) => readFile(new URL(file, bundle.folder), "utf8")];
  const maps = await Promise.all(files.filter((file) => file.endsWith(".map")).map(read));
  const sources = maps.flatMap((map): string[] => JSON.parse(map).sources);
  const packages = new Set(sources.flatMap((path) => /.*node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(path)?.[1] ?? []));
  const licences = await read("licenses.txt");
  expect(files).toContain("licenses.txt");
  expect(packages).toContain("ws");
  expect([...packages].filter((name) => !licences.includes(`\n## ${name} - `))).toEqual([]);
  expect(licences).toContain((await readFile(join(ROOT, "node_modules/ws/LICENSE"), "utf8")).trim());
});

test("the gateway starts from files of one byte per character, which import no package and name no folder of the checkout", async () => {
  await updateBundle(GATEWAY);
  const stages = (await bundleFiles(GATEWAY)).filter((file) => /^stage-.*\.js$/.test(file));
  expect(stages).toHaveLength(GATEWAY.stages.length);
  for (const file of stages) {
    const code = await readFile(new URL(file, GATEWAY.folder), "utf8");
    expect(code.match(/[\u0100-\uffff].*/g)).toBeNull();
    expect(code.match(/^import .* from "[^.].*/gm)).toBeNull();
    expect(code.includes(pathToFileURL(ROOT).href)).toBe(false);
    const { sources } = JSON.parse(await readFile(new URL(`${file}.map`, GATEWAY.folder), "utf8")) as { sources: string[] };
    expect(
      sources.filter((path) => /node_modules\/(zod|yaml|ajv)\//.test(path)),
      "Load large libraries at their first use",
    ).toEqual([]);
  }
});

test("a bundle is used until the content of a source changes", async () => {
  const source = join(folder, "source.ts");
  const module = pathToFileURL(`${folder}/`);
  await writeFile(source, "one");
  const sources = [relative(ROOT, source)];
  await writeFile(join(folder, "sources.json"), JSON.stringify({ sources, times: timesOf(sources), digest: digestOf(sources) }));
  expect(isCurrent(module)).toBe(true);
  await utimes(source, 1, 1);
  expect(isCurrent(module)).toBe(true);
  await updateBundle({ ...GATEWAY, folder: module });
  expect(JSON.parse(await readFile(join(folder, "sources.json"), "utf8")).times).toBe(timesOf(sources));
  await appendFile(source, "two");
  expect(isCurrent(module)).toBe(false);
  await rm(source);
  expect(isCurrent(module)).toBe(false);
});

test("the command of a checkout runs its bundle, and the sources after an edit", async () => {
  const cli = join(folder, "checkout/clients/cli");
  await cp(join(ROOT, "packages/bundle"), join(cli, "../../packages/bundle"), { recursive: true });
  await cp(join(ROOT, "clients/cli/diminuendo.js"), join(cli, "diminuendo.js"));
  await writeFile(join(cli, "chat.ts"), "console.log('source')");
  const run = () => execFileSync(process.execPath, [join(cli, "diminuendo.js"), "chat"], { encoding: "utf8" });
  expect(run()).toBe("source\n");

  await mkdir(join(cli, "dist/clients/cli"), { recursive: true });
  await writeFile(join(cli, "dist/clients/cli/chat.js"), "console.log('bundle')");
  const digest = digestOf([relative(ROOT, join(cli, "chat.ts"))]);
  await writeFile(join(cli, "dist/sources.json"), JSON.stringify({ sources: ["clients/cli/chat.ts"], digest }));
  expect(run()).toBe("bundle\n");

  await writeFile(join(cli, "chat.ts"), "console.log('edited')");
  expect(run()).toBe("edited\n");
});

test("the bundled ACP SDK opens no message channel", async () => {
  await updateBundle(GATEWAY);
  const files = (await bundleFiles(GATEWAY)).filter((file) => file.endsWith(".js"));
  const codes = await Promise.all(files.map((file) => readFile(new URL(file, GATEWAY.folder), "utf8")));
  const copies = codes.filter((code) => code.includes("function nextTask("));
  expect(copies).not.toEqual([]);
  for (const code of copies)
    expect(/const MessageChannel\S* = (void 0|undefined)/.test(code) || !code.includes("MessageChannel")).toBe(true);
});
