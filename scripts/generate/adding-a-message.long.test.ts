import { appendFile, readFile, rm, writeFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { GENERATED_FOLDERS } from "./output.ts";
import { generatedFiles, RepositoryCopy, ROOT } from "./test/repository-copy.ts";

const MESSAGE = `
/** Counts the files of the session's workspace. */
@message
@chapter("Files")
@handledBy("files")
@reply(FileList)
@permission(Permission.sessionRead)
@sessionScoped
model CountFiles {
  ...SessionMessage<"count_files">;

  /** Only files whose name ends like this. */
  @maxLength(16)
  ending?: string = ".ts";
}
`;
const SERVICE = "server/files/workspace/files-service.ts";
const MODULES = "server/app/modules.ts";
const METHOD = `
  async countFiles({ sessionId, ending }: { sessionId: string; ending: string }) {
    return { sessionId, path: ending, entries: [] };
  }
`;

/** The methods that the compiler misses, by the class that should have them. */
function missingMethods(output: string): string[] {
  const found = [...output.matchAll(/'(\w+)' is missing in type '(\w+)'/g)].map(([, method, type]) => `${type}.${method}`);
  return [...new Set(found)];
}

test("adding a message: after generating, the compiler names the one missing method, and no trace is required", async () => {
  await using copy = await RepositoryCopy.make("server", "packages", "conformance");
  await writeFile(
    copy.path("tsconfig.json"),
    (await readFile(copy.path("tsconfig.json"), "utf8")).replace(/"include": [^\]]*\]/, '"include": ["server/app/process.ts"]'),
  );

  await appendFile(copy.path("spec/gateway/client-messages.tsp"), MESSAGE);
  // The generator needs none of its earlier output.
  for (const folder of GENERATED_FOLDERS) await rm(copy.path(folder), { recursive: true });
  expect(await copy.generate()).toMatchObject({ code: 0 });
  expect(await generatedFiles(copy.root)).toEqual(expect.arrayContaining(await generatedFiles(ROOT)));
  const missing = await copy.types();
  expect(missing.code).not.toBe(0);
  expect(missing.output).toMatch(/^server\/sessions\/sessions-module.ts\(.*'countFiles' is missing/m);
  expect(missing.output).not.toMatch(/^server\/app\//m);
  expect(missing.output).toContain(`${SERVICE}(`);
  expect(missingMethods(missing.output)).toEqual(["FilesService.countFiles"]);

  const service = await readFile(copy.path(SERVICE), "utf8");
  await writeFile(copy.path(SERVICE), service.replace(/(export class FilesService [^{]*\{\n)/, `$1${METHOD}`));
  expect(await copy.types()).toEqual({ code: 0, output: "" });

  expect(await copy.run("conformance/coverage/main.ts")).toMatchObject({ code: 0 });

  // The compiler also names the endpoints of a module that is not listed.
  const modules = await readFile(copy.path(MODULES), "utf8");
  await writeFile(copy.path(MODULES), modules.replace(/^.+webhooksModule.+$/gm, ""));
  expect((await copy.types()).output).toContain("Property 'webhooks' is missing");
});
