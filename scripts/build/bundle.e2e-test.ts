import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFile, mkdir, mkdtemp, rm, symlink, utimes, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath, pathToFileURL } from "node:url";
import { afterAll, expect, test } from "vitest";
import { bundled, digestOf, timesOf } from "../../concordance/startup/bundle.js";
import { bundleConcordance } from "./bundle.ts";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));

const folder = await mkdtemp(join(tmpdir(), "bundle-"));
afterAll(() => rm(folder, { recursive: true, force: true }));

test("a bundled node serves calls and documents, and its stack traces name the sources", async () => {
  const output = join(folder, "concordance/dist");
  await mkdir(output, { recursive: true });
  for (const name of ["generated", "node_modules"]) await symlink(join(ROOT, name), join(folder, name));
  await bundleConcordance(output);
  const program = bundled("process", pathToFileURL(`${output}/`)) ?? "";
  expect(program).toMatch(/dist\/process\.js$/);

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

  const fail = "const [, traces, program] = process.argv; (await import(traces)).traceSources(); await (await import(program)).serve(null)";
  const traces = new URL("../../concordance/startup/bundle.js", import.meta.url).href;
  const failure = `${fail}.catch((error) => console.log(error.stack))`;
  const trace = execFileSync(process.execPath, ["--input-type=module", "-e", failure, "--", traces, program], { encoding: "utf8" });
  expect(trace).toMatch(/^TypeError: .*\n {4}at .*serve \(file:\S+\/concordance\/process\.ts:\d+:\d+\)\n/);
});

test("a bundle is used until the content of a source changes", async () => {
  const source = join(folder, "source.ts");
  const module = pathToFileURL(`${folder}/`);
  await writeFile(source, "one");
  const sources = [relative(ROOT, source)];
  await writeFile(join(folder, "sources.json"), JSON.stringify({ sources, times: timesOf(sources), digest: digestOf(sources) }));
  expect(bundled("process", module)).toBe(`${module}process.js`);
  await utimes(source, 1, 1);
  expect(bundled("process", module)).toBe(`${module}process.js`);
  await appendFile(source, "two");
  expect(bundled("process", module)).toBeNull();
  await rm(source);
  expect(bundled("process", module)).toBeNull();
});
