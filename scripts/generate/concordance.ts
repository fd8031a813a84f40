import type { ProtocolDocument } from "@diminuendo/typespec-protocol/model";
import { emitMethodCalls, emitMethodHandlers, emitMethods, emitNotifications } from "../../spec/protocol/src/emit/methods.ts";
import { emitSerializers } from "../../spec/protocol/src/emit/serializers.ts";
import { emitStoredTypes } from "../../spec/protocol/src/emit/stored-types.ts";
import { emitCloseCodes, emitLimits, emitScalars, emitSockets, emitVersions } from "../../spec/protocol/src/emit/tables.ts";
import { emitTypes } from "../../spec/protocol/src/emit/types.ts";
import { emitValidatorTypes, type NamedSchemas, schemasOf } from "../../spec/protocol/src/emit/validators.ts";
import type { StepRunner } from "./cache.ts";
import { protocolNamed } from "./client-parts.ts";
import { bodySchemas, emitOperationHandlers, emitPaths, parameterSchemas } from "./emit/operations.ts";
import { emitRoutes } from "./emit/routes.ts";
import { emitRpcErrorCodes } from "./emit/rpc-error-codes.ts";
import { banner, underBanner } from "./emit/source-file.ts";
import { validatorCode } from "./validators.ts";

const SOURCE = "spec/concordance/*.tsp";
/** Types of messages between nodes. */
const PEER_TYPES = ["PeerMessage"];
/** Types of JSON-RPC frames to validate. */
const CALL_TYPES = ["StreamCall"];
/** Types to serialize in addition to results, notifications and REST responses. */
const WRITTEN_TYPES = ["StreamError", "PeerMessage"];

/** Emits the modules that Concordance is built on. */
export async function emitConcordance(document: ProtocolDocument, runStep: StepRunner): Promise<Map<string, string>> {
  const protocol = protocolNamed(document, "concordance");
  const files = new Map<string, string>();
  const put = (name: string, content: string) => files.set(`generated/concordance/${name}`, content);
  const add = (name: string, code: string) => put(name, underBanner(SOURCE, code));
  add("types.ts", emitTypes(protocol, "readonly "));
  add("stored-types.ts", emitStoredTypes(protocol));
  add("limits.ts", emitLimits(protocol));
  put("error-codes.ts", emitRpcErrorCodes(protocol));
  add("close-codes.ts", emitCloseCodes(protocol));
  add("scalars.ts", emitScalars(protocol));
  add("versions.ts", emitVersions(protocol));
  add("sockets.ts", emitSockets(protocol));
  put("paths.ts", emitPaths(protocol));
  put("operations.ts", emitOperationHandlers(protocol));
  put("routes.ts", emitRoutes(protocol));
  add("method-handlers.ts", emitMethodHandlers(protocol));
  add("methods.ts", emitMethods(protocol));
  add("notifications.ts", emitNotifications(protocol));
  add("calls.ts", emitMethodCalls(protocol));
  add("serializers.ts", emitSerializers(protocol, WRITTEN_TYPES, { trustsFormats: true, trustsValues: true }));
  const addValidators = async (name: string, schemas: NamedSchemas, coerce = false) => {
    put(`${name}.js`, banner(SOURCE) + (await validatorCode(runStep, name, protocol, schemas, { coerce, discriminate: true })));
    add(`${name}.d.ts`, emitValidatorTypes(schemas));
  };
  await addValidators("body-validators", bodySchemas(protocol));
  await addValidators("parameter-validators", parameterSchemas(protocol), true);
  await addValidators("method-validators", schemasOf(protocol, [...CALL_TYPES, ...protocol.methods.map(({ params }) => params)]));
  await addValidators("peer-validators", schemasOf(protocol, PEER_TYPES));
  return files;
}
