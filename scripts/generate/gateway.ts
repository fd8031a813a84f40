import { basename } from "node:path";
import type { JsonSchema, ProtocolDocument } from "@diminuendo/typespec-protocol/model";
import { emitDispatch, emitEvents, emitHandlers } from "../../spec/protocol/src/emit/messages.ts";
import { emitMethodHandlers, emitMethods, emitNotifications } from "../../spec/protocol/src/emit/methods.ts";
import {
  emitAccessTables,
  emitCloseCodes,
  emitErrorCodes,
  emitLimits,
  emitPermissions,
  emitScalars,
  emitSockets,
  emitStateMachines,
  emitVersions,
} from "../../spec/protocol/src/emit/tables.ts";
import { emitTypes } from "../../spec/protocol/src/emit/types.ts";
import { emitValidatorTypes, type NamedSchemas, schemasOf } from "../../spec/protocol/src/emit/validators.ts";
import { referencedName } from "../../spec/protocol/src/schema-parts.ts";
import type { StepRunner } from "./cache.ts";
import { protocolNamed } from "./client-parts.ts";
import { emitCustomRoutes } from "./emit/custom-routes.ts";
import { emitEntryTypes } from "./emit/entry-types.ts";
import { emitLogSerializers } from "./emit/log-serializers.ts";
import { emitMcpTools } from "./emit/mcp-tools.ts";
import { bodySchemas, emitOperationHandlers, emitPaths, parameterSchemas } from "./emit/operations.ts";
import { emitRoutes } from "./emit/routes.ts";
import { emitKeyedMessages } from "./emit/sdk.ts";
import { emitFileShapes, emitRequestShapes } from "./emit/shapes.ts";
import { banner, copiedFile, underBanner } from "./emit/source-file.ts";
import { filesBelow, ROOT } from "./files.ts";
import { validatorCode } from "./validators.ts";

/** Folders with the runtime functions called by generated code. */
const RUNTIMES = ["spec/protocol/runtime", "scripts/generate/runtime"];
/** Runtime functions that the gateway has its own versions of. */
const UNUSED_RUNTIMES = new Set(["connections.ts", "frames.ts", "replies.ts", "rpc-peer.ts"]);

const ALL = "spec/main.tsp";
const MESSAGES = "spec/gateway/client-messages.tsp";
const EVENTS = "spec/gateway/*-events.tsp";
const METHODS = "spec/acp/*.tsp";
const ERRORS = "spec/common/errors.tsp";
/** The model of exported archives. Its validators are large, and only imports load them. */
const ARCHIVE = "Archive";

/** Clients check this type, so its validator has its own small file. */
const PLAN = "TaskPlan";
/** Validators of what callers send, which accept every form of a time. */
const INPUT_VALIDATORS = ["validators", "body-validators", "parameter-validators", "method-validators"];
/** Name of the server in generated comments. */
const WORDING = { server: "gateway" };

/** Emits the modules that the gateway is built on. */
export async function emitGateway(
  document: ProtocolDocument,
  withoutContent: readonly string[],
  runStep: StepRunner,
): Promise<Map<string, string>> {
  const protocol = protocolNamed(document, "gateway");
  const files = new Map<string, string>();
  const put = (name: string, content: string) => files.set(`generated/gateway/${name}`, content);
  const add = (name: string, source: string, code: string) => put(name, underBanner(source, code));
  add("types.ts", ALL, emitTypes(protocol));
  add("error-codes.ts", ERRORS, emitErrorCodes(protocol, { rpc: true }));
  add("sockets.ts", "spec/acp/acp.tsp", emitSockets(protocol));
  add("access-tables.ts", METHODS, emitAccessTables(protocol));
  add("method-handlers.ts", METHODS, emitMethodHandlers(protocol));
  add("methods.ts", METHODS, emitMethods(protocol));
  add("notifications.ts", METHODS, emitNotifications(protocol));
  add("close-codes.ts", ERRORS, emitCloseCodes(protocol));
  add("limits.ts", "spec/common/limits.tsp", emitLimits(protocol));
  add("permissions.ts", "spec/common/permissions.tsp", emitPermissions(protocol));
  add("scalars.ts", ALL, emitScalars(protocol));
  add("state-machines.ts", "spec/gateway/session.tsp", emitStateMachines(protocol));
  add("versions.ts", ALL, emitVersions(protocol));
  add("events.ts", EVENTS, emitEvents(protocol, WORDING));
  put("serializers.ts", emitLogSerializers(protocol));
  add("handlers.ts", MESSAGES, emitHandlers(protocol, WORDING));
  add("messages.ts", MESSAGES, emitDispatch(protocol));
  add("keyed-messages.ts", MESSAGES, `${emitKeyedMessages(protocol)}\n`);
  put("entry-types.ts", emitEntryTypes(protocol, withoutContent));
  put("operations.ts", emitOperationHandlers(protocol));
  put("paths.ts", emitPaths(protocol));
  put("custom-routes.ts", emitCustomRoutes(protocol));
  put("routes.ts", emitRoutes(protocol));
  put("request-shapes.ts", emitRequestShapes(protocol));
  put("file-shapes.ts", emitFileShapes(protocol, ["AgentsFile", "RoomsFile", PLAN]));
  put("mcp-tools.ts", emitMcpTools(protocol));
  const addValidators = async (name: string, schemas: NamedSchemas, coerce = false, discriminate = false) => {
    const times = INPUT_VALIDATORS.includes(name);
    put(`${name}.js`, banner(ALL) + (await validatorCode(runStep, name, protocol, schemas, { coerce, discriminate, times })));
    add(`${name}.d.ts`, ALL, emitValidatorTypes(schemas));
  };
  await addValidators(
    "validators",
    schemasOf(
      protocol,
      protocol.messages.map(({ model }) => model),
    ),
  );
  await addValidators("body-validators", bodySchemas(protocol), false, true);
  await addValidators("parameter-validators", parameterSchemas(protocol), true);
  const configuration = protocol.published.filter((name) => name !== ARCHIVE && name !== PLAN);
  await addValidators("config-validators", schemasOf(protocol, configuration), false, true);
  await addValidators("plan-validators", schemasOf(protocol, [PLAN]));
  await addValidators("archive-validators", schemasOf(protocol, [ARCHIVE, ...fieldTypeNames(protocol.$defs[ARCHIVE])]), false, true);
  await addValidators(
    "method-validators",
    schemasOf(
      protocol,
      protocol.methods.map(({ params }) => params),
    ),
    false,
    true,
  );
  for (const path of RUNTIMES.flatMap((folder) => filesBelow(ROOT, folder))) {
    if (path.endsWith(".ts") && !UNUSED_RUNTIMES.has(basename(path))) files.set(`generated/runtime/${basename(path)}`, copiedFile(path));
  }
  return files;
}

/** Returns the names of the types of a model's fields, and of the items of its lists. */
function fieldTypeNames(model: JsonSchema | undefined): string[] {
  return Object.values(model?.properties ?? {}).map((field) => referencedName((field.items ?? field).$ref ?? ""));
}
