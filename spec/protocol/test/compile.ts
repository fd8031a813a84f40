import { fileURLToPath } from "node:url";
import type { CompilerHost, Diagnostic, SourceFile } from "@typespec/compiler";
import { createTester } from "@typespec/compiler/testing";
import { $lib } from "../src/lib.ts";
import type { JsonSchema, ProtocolDocument, ProtocolModel } from "../src/model.ts";
import type { EmitterOptions } from "../src/options.ts";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));

const tester = createTester(ROOT, { libraries: ["@typespec/http", $lib.name] });
/** The files of libraries by path. The compiler parses a file again unless it gets the same object. */
const libraryFiles = new Map<string, SourceFile>();
const parseCache: NonNullable<CompilerHost["parseCache"]> = new WeakMap();
/** The compiler ignores a parsed file unless these options equal those that it was parsed with. */
const REUSE = { compilerOptions: { parseOptions: {} } };

/** Returns a compiler for one program, which reuses the parsed libraries as the language server does. */
async function emitterWith(options: EmitterOptions) {
  const instance = await tester.emit($lib.name, { ...options }).createInstance();
  const host = instance.fs.compilerHost;
  const read = host.readFile;
  host.parseCache = parseCache;
  host.readFile = async (path) => {
    const file = libraryFiles.get(path) ?? (await read(path));
    if (path.includes("/node_modules/")) libraryFiles.set(path, file);
    return file;
  };
  return instance;
}

/** Wraps a spec in a protocol namespace `Chat`. */
export function chat(code: string): string {
  return `
    import "@typespec/http";
    import "${$lib.name}";
    using Protocol;
    @protocol(#{ name: "chat", version: 1, supportedVersions: #[1], subprotocolPrefix: "chat.v" })
    namespace Chat { ${code} }
  `;
}

/** Returns all diagnostics for a program. */
export async function diagnosticsOf(program: string, options: EmitterOptions): Promise<readonly Diagnostic[]> {
  return (await emitterWith(options)).diagnose(program, REUSE);
}

/** Returns the codes of the library's diagnostics for a program. Throws for any other diagnostic. */
export async function diagnosed(program: string, options: EmitterOptions = {}): Promise<string[]> {
  return (await diagnosticsOf(program, options)).map(ownCode).sort();
}

/** Returns the messages of the library's diagnostics, without positions. */
export async function complaints(program: string, options: EmitterOptions = {}): Promise<string[]> {
  return (await diagnosticsOf(program, options)).map(({ message }) => message);
}

/** Returns the generated `protocol.json`. */
export async function documentOf(program: string): Promise<ProtocolDocument> {
  return JSON.parse((await outputsOf(program))["protocol.json"] ?? "") as ProtocolDocument;
}

/** Returns all generated files by path. */
export async function outputsOf(program: string, options: EmitterOptions = {}): Promise<Record<string, string>> {
  return (await (await emitterWith(options)).compile(program, REUSE)).outputs;
}

/** Returns the model of the program's protocol. */
export async function protocolOf(program: string): Promise<ProtocolModel> {
  const [protocol] = (await documentOf(program)).protocols;
  if (protocol === undefined) throw new Error("The program declares no protocol.");
  return protocol;
}

/** Returns the schemas of the types published by a spec inside `Chat`. */
export async function schemasOf(code: string): Promise<Record<string, JsonSchema>> {
  return (await protocolOf(chat(code))).$defs;
}

function ownCode({ code, message }: Diagnostic): string {
  const prefix = `${$lib.name}/`;
  if (!code.startsWith(prefix)) throw new Error(`${code}: ${message}`);
  return code.slice(prefix.length);
}
