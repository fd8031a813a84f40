import type { ProtocolDocument, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { protocolNamed, reachableDefinitions, referencesOf, socketTypes } from "./client-parts.ts";
import { emitGatewayCalls, emitGatewayMethods } from "./emit/python/gateway.ts";
import { emitRpcMethods } from "./emit/python/methods.ts";
import { emitPythonOperations, SYNCHRONOUS } from "./emit/python/operations.ts";
import { pythonModule } from "./emit/python/source.ts";
import {
  emitPythonCloseCodes,
  emitPythonErrorCodes,
  emitPythonLimits,
  emitPythonPermissions,
  emitPythonSockets,
} from "./emit/python/tables.ts";
import { emitPythonTypes } from "./emit/python/types.ts";

const FOLDER = "clients/python/src/diminuendo/_generated";

/** Types that no message or method references directly: the data of JSON-RPC errors, and the changes returned by watchers. */
const FURTHER_TYPES: Readonly<Record<string, readonly string[]>> = { gateway: ["AcpErrorData"], concordance: ["ErrorData", "Change"] };

/** Emits the typed layer of the Python SDK. */
export function emitPython(document: ProtocolDocument): Map<string, string> {
  const gateway = protocolNamed(document, "gateway");
  const concordance = protocolNamed(document, "concordance");
  const files: Record<string, string> = {
    "__init__.py": pythonModule("spec/**/*.tsp", "Code generated from the specification.", []),
    "gateway/__init__.py": pythonModule("spec/main.tsp", gateway.doc, []),
    "gateway/calls.py": emitGatewayCalls(gateway),
    "gateway/gateway_methods.py": emitGatewayMethods(gateway),
    "gateway/config_methods.py": emitRpcMethods(gateway, { name: "ConfigMethods", doc: "Methods of `config/*`." }),
    "gateway/operations.py": emitPythonOperations(gateway, "GatewayOperations"),
    "gateway/sync_operations.py": emitPythonOperations(gateway, "GatewayOperations", SYNCHRONOUS),
    "gateway/permissions.py": emitPythonPermissions(gateway),
    "concordance/__init__.py": pythonModule("spec/concordance/main.tsp", concordance.doc, []),
    "concordance/stream_methods.py": emitRpcMethods(concordance, {
      name: "StreamMethods",
      doc: "Methods of Concordance's `/stream`.",
    }),
    "concordance/operations.py": emitPythonOperations(concordance, "ConcordanceOperations"),
  };
  for (const protocol of [gateway, concordance]) {
    files[`${protocol.name}/types.py`] = emitPythonTypes({ ...protocol, $defs: reachableDefinitions(protocol, spokenTypes(protocol)) });
    files[`${protocol.name}/error_codes.py`] = emitPythonErrorCodes(protocol);
    files[`${protocol.name}/close_codes.py`] = emitPythonCloseCodes(protocol);
    files[`${protocol.name}/limits.py`] = emitPythonLimits(protocol);
    files[`${protocol.name}/sockets.py`] = emitPythonSockets(protocol);
  }
  return new Map(Object.entries(files).map(([name, content]) => [`${FOLDER}/${name}`, content]));
}

/** Returns the types that clients use. Excludes types of files and of messages between servers. */
function spokenTypes(protocol: ProtocolModel): string[] {
  return [
    ...socketTypes(protocol),
    ...referencesOf(protocol.operations),
    ...(FURTHER_TYPES[protocol.name] ?? []),
    ...(protocol.roles.length > 0 ? ["Role", "Permission"] : []),
  ];
}
