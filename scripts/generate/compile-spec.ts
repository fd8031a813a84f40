import { readFileSync, realpathSync, statSync } from "node:fs";
import { join, relative } from "node:path";
import type { ProtocolDocument, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { CompilerHost } from "@typespec/compiler";
import type { StepRunner } from "./cache.ts";
import { ROOT } from "./files.ts";
import type { OpenApi } from "./openapi.ts";

const PROTOCOL = "@diminuendo/typespec-protocol";
const OUTPUT = "/output";
const WITHOUT_CONTENT = "without-content.json";

/** Output of the TypeSpec compiler and its emitters. Paths are relative to the folder of the emitter. */
export interface CompiledSpec {
  document: ProtocolDocument;
  openapi: OpenApi;
  jsonSchemas: Map<string, string>;
  /** Types of journal entries with `@withoutContent`. */
  withoutContent: string[];
}

/**
 * Compiles a spec in memory.
 *
 * @param main path in the repository
 * @throws Error with the diagnostics of the compiler if the spec has errors or warnings
 */
export async function compileSpec(main: string, runStep: StepRunner): Promise<CompiledSpec> {
  const files = await compiled(main, [PROTOCOL, "@typespec/openapi3", "@typespec/json-schema"], runStep);
  return {
    document: documentIn(files),
    openapi: JSON.parse(read(files, "@typespec/openapi3/openapi.json")) as OpenApi,
    jsonSchemas: below(files, "@typespec/json-schema/"),
    withoutContent: JSON.parse(read(files, WITHOUT_CONTENT)) as string[],
  };
}

/** Compiles a spec with one protocol that has no endpoints. @throws Error as `compileSpec` */
export async function compileProtocol(main: string, runStep: StepRunner): Promise<ProtocolModel> {
  const [protocol] = documentIn(await compiled(main, [PROTOCOL], runStep)).protocols;
  if (protocol === undefined) throw new Error(`${main} declares no protocol.`);
  return protocol;
}

function compiled(main: string, emit: string[], runStep: StepRunner): Promise<Map<string, string>> {
  const code = ["scripts/generate/compile-spec.ts", "spec/protocol/src"];
  return runStep({ name: main, code, run: (dependOn) => emittedFiles(main, emit, dependOn) });
}

function documentIn(files: Map<string, string>): ProtocolDocument {
  return JSON.parse(read(files, `${PROTOCOL}/protocol.json`)) as ProtocolDocument;
}

async function emittedFiles(main: string, emit: string[], dependOn: (path: string) => void): Promise<Map<string, string>> {
  const { compile, formatDiagnostic } = await import("@typespec/compiler");
  const files = new Map<string, string>();
  const program = await compile(await capturingHost(files, dependOn), join(ROOT, main), {
    emit,
    outputDir: OUTPUT,
    warningAsError: true,
    options: {
      "@typespec/openapi3": { "openapi-versions": ["3.1.0"], "file-type": "json", "omit-unreachable-types": true },
      "@typespec/json-schema": { "file-type": "json" },
    },
  });
  if (program.diagnostics.length > 0) {
    throw new Error(program.diagnostics.map((diagnostic) => formatDiagnostic(diagnostic, { pathRelativeTo: ROOT })).join("\n"));
  }
  const marked = new Set(program.stateMap(Symbol.for("Diminuendo.withoutContent")).values());
  files.set(`${OUTPUT}/${WITHOUT_CONTENT}`, JSON.stringify([...marked]));
  return files;
}

/** Returns a host that writes to memory, and reports which files of the spec it reads. */
async function capturingHost(files: Map<string, string>, dependOn: (path: string) => void): Promise<CompilerHost> {
  const { createSourceFile, NodeHost } = await import("@typespec/compiler");
  const noted = (path: string) => {
    const inRepository = relative(ROOT, path).replaceAll("\\", "/");
    if (inRepository.startsWith("spec/")) dependOn(inRepository);
    return path;
  };
  return {
    ...NodeHost,
    readFile: async (path) => createSourceFile(new TextDecoder().decode(readFileSync(noted(path))), path),
    getJsImport: (path) => NodeHost.getJsImport(noted(path)),
    stat: async (path) => statSync(path),
    realpath: async (path) => realpathSync.native(path),
    writeFile: async (path, content) => void files.set(path, content),
    mkdirp: async () => undefined,
    rm: async () => undefined,
  };
}

function read(files: Map<string, string>, name: string): string {
  const content = files.get(`${OUTPUT}/${name}`);
  if (content === undefined) throw new Error(`The emitters did not write ${name}.`);
  return content;
}

function below(files: Map<string, string>, folder: string): Map<string, string> {
  const prefix = `${OUTPUT}/${folder}`;
  return new Map([...files].filter(([path]) => path.startsWith(prefix)).map(([path, content]) => [path.slice(prefix.length), content]));
}
