import { readFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import type { ProtocolDocument, RequirementModel } from "@diminuendo/typespec-protocol/model";
import * as declaredPages from "../../clients/console/src/pages.ts";
import { asyncApi } from "../../spec/protocol/src/emit/asyncapi.ts";
import { openRpc } from "../../spec/protocol/src/emit/openrpc.ts";
import { emitAcp } from "./acp.ts";
import type { StepRunner } from "./cache.ts";
import { checkCollisions } from "./check-collisions.ts";
import { checkConstructs } from "./check-constructs.ts";
import { documented, protocolNamed, socketOf } from "./client-parts.ts";
import { compileProtocol, compileSpec } from "./compile-spec.ts";
import { emitConcordance } from "./concordance.ts";
import { emitConcordanceClient } from "./concordance-client.ts";
import { emitGo } from "./emit/go/sdk.ts";
import { emitJava } from "./emit/java/sdk.ts";
import { copiedFile } from "./emit/source-file.ts";
import { essentialsSection, withEssentialsFirst } from "./essentials.ts";
import { publishedExamples } from "./example-requests.ts";
import { ROOT } from "./files.ts";
import { emitGateway } from "./gateway.ts";
import { buildManifest } from "./manifest.ts";
import { withDiscriminators, withErrorResponses, withIntroduction, withSharedErrors, withWebhooks } from "./openapi.ts";
import { withDetails } from "./openapi-details.ts";
import { withReleaseVersion } from "./openapi-version.ts";
import { emitPython } from "./python.ts";
import { emitReference, type ReferenceSource } from "./reference/emit.ts";
import { socketIoPage } from "./reference/socket-io-page.ts";
import { emitSdk } from "./sdk.ts";
import { withSdkSamples } from "./sdk-samples.ts";
import { emitSocketIoTypes, socketIoDocument } from "./socket-io.ts";
import { withTaskOrder } from "./tasks.ts";

/** Files that the SDK and `@diminuendo/rooms` both need. Each is a separate package. */
const SHARED_WITH_ROOMS = [
  "scripts/generate/client-runtime/event-json.ts",
  "scripts/generate/client-runtime/drop-gate.ts",
  "packages/json/large-integers.ts",
  "clients/typescript/src/shared/time-limit.ts",
  "clients/typescript/src/shared/token.ts",
];

/**
 * Programs of the spec, with the folders for their schemas. They are separate because both use some of the same type
 * names.
 */
const PROGRAMS = [
  { main: "spec/main.tsp", folder: "", rpcSocket: "acp", errorData: ["AcpErrorData"], messageSocket: "ws" },
  { main: "spec/concordance/main.tsp", folder: "concordance/", rpcSocket: "stream", errorData: ["ErrorData"], messageSocket: null },
];

/** API descriptions that the reference links to. */
const DOCUMENTS = /^generated\/(openapi|asyncapi|openrpc)\//;

/** Generates all files. Returns their contents by path relative to the repository. */
export async function generate(runStep: StepRunner): Promise<Map<string, string>> {
  const document: ProtocolDocument = { protocols: [] };
  const generated = new Map<string, string>();
  const withoutContent: string[] = [];
  const references: ReferenceSource[] = [];
  const introductions = new Map([["gateway", await readFile(join(ROOT, "spec/rest/introduction.md"), "utf8")]]);
  const socketIo = await compileProtocol("spec/socket-io/main.tsp", runStep);
  generated.set("packages/rooms/src/generated/types.ts", emitSocketIoTypes(socketIo));
  for (const source of SHARED_WITH_ROOMS) generated.set(`packages/rooms/src/generated/${basename(source)}`, copiedFile(source));
  for (const { main, folder, rpcSocket, errorData, messageSocket } of PROGRAMS) {
    const spec = await compileSpec(main, runStep);
    for (const { requirements } of spec.document.protocols) placeBelow(dirname(main), requirements);
    withoutContent.push(...spec.withoutContent);
    document.protocols.push(...spec.document.protocols);
    for (const protocol of spec.document.protocols) {
      checkConstructs(protocol);
      const { name, $defs } = protocol;
      const { full, minimal } = publishedExamples(protocol);
      const described = documented(protocol);
      const detailed = withDetails(withErrorResponses(withTaskOrder(spec.openapi), described), described, { full, minimal });
      const openapi = withReleaseVersion(withEssentialsFirst(withSharedErrors(withDiscriminators(detailed, protocol))), protocol);
      const introduction = introductions.get(name);
      const published = name === "gateway" ? withSdkSamples(openapi, protocol, full) : openapi;
      const complete = withWebhooks(published, protocol, full);
      const furtherSockets = name === "gateway" ? [socketIoPage(socketIo)] : [];
      references.push({ protocol: described, openapi: complete, full, minimal, introduction, furtherSockets });
      generated.set(`generated/openapi/${name}.json`, json(withIntroduction(complete, introduction, essentialsSection(complete))));
      for (const [file, content] of spec.jsonSchemas) {
        if (file.replace(/\.json$/, "") in $defs) generated.set(`generated/json-schema/${folder}${file}`, json(JSON.parse(content)));
      }
      generated.set(
        `generated/openrpc/${name}-${rpcSocket}.json`,
        json(openRpc(protocol, socketOf(protocol, rpcSocket), openapi, full, errorData)),
      );
      if (messageSocket !== null) {
        generated.set(`generated/asyncapi/${name}-socket-io.json`, json(socketIoDocument(socketIo, openapi)));
        generated.set(
          `generated/asyncapi/${name}-${messageSocket}.json`,
          json(
            asyncApi(protocol, {
              socket: socketOf(protocol, messageSocket),
              head: openapi,
              examples: full,
              errorEvent: "error",
              correlation: "ref",
              securitySchemes: openapi.components.securitySchemes,
            }),
          ),
        );
      }
    }
  }
  generated.set("generated/protocol.json", json({ protocols: [...document.protocols, socketIo] }));
  const documents = [...generated.keys()].filter((path) => DOCUMENTS.test(path));
  const firstCalls = await readFile(join(ROOT, "spec/rest/first-calls.md"), "utf8");
  const gateway = protocolNamed(document, "gateway");
  const emitted = [
    ...emitReference(references, firstCalls, documents),
    ...(await emitGateway(document, withoutContent, runStep)),
    ...(await emitAcp(document)),
    ...(await emitConcordance(document, runStep)),
    ...emitSdk(document),
    ...emitConcordanceClient(document),
    ...emitPython(document),
    ...emitGo(gateway),
    ...emitJava(gateway),
  ];
  for (const [path, content] of emitted) generated.set(path, content);
  checkCollisions(document, generated);
  generated.set("generated/gateway/console-paths.ts", consolePaths());
  return generated.set("generated/manifest.json", json(buildManifest(ROOT, generated)));
}

/** Converts the positions reported by the compiler, which are relative to the program's folder, to paths in the repository. */
function placeBelow(folder: string, requirements: RequirementModel[]): void {
  for (const requirement of requirements) requirement.source = `${folder}/${requirement.source}`;
}

function json(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

/** Returns the module with the paths at which the gateway serves the console. */
function consolePaths(): string {
  const paths = Object.values(declaredPages).flatMap(({ paths }) => paths.map((path) => `/${path.replace(/\/.*/, "/*")}`));
  return `// Generated from clients/console/src/pages.ts by \`npm run generate\`. Do not edit.

/** Paths of the console's pages, besides \`/\`. The page itself reads the path. */
export const CONSOLE_PATHS: readonly string[] = ${JSON.stringify([...new Set(paths)].filter((path) => path !== "/").sort(), null, 2)};
`;
}
