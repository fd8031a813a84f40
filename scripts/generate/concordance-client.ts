import type { ProtocolDocument } from "@diminuendo/typespec-protocol/model";
import { emitMethodCalls } from "../../spec/protocol/src/emit/methods.ts";
import { emitCloseCodes, emitLimits, emitVersions } from "../../spec/protocol/src/emit/tables.ts";
import { emitTypes } from "../../spec/protocol/src/emit/types.ts";
import { protocolNamed, reachableDefinitions, selectLimits, socketTypes } from "./client-parts.ts";
import { emitRpcErrorCodes } from "./emit/rpc-error-codes.ts";
import { copiedFile, underBanner } from "./emit/source-file.ts";

const FOLDER = "clients/concordance/src/generated";

/** Limits that a client checks or uses as timeouts. */
const CLIENT_LIMITS = [
  "namespaceBytes",
  "keyBytes",
  "valueBytes",
  "batchOperations",
  "batchBytes",
  "listLimit",
  "pageBytes",
  "mgetKeys",
  "watchProgress",
  "subscriptionsPerConnection",
  "frameBytes",
  "jsonNesting",
  "proposalTimeout",
  "retryAfter",
];
/** Types of the JSON-RPC frames. */
const ENVELOPES = ["StreamCall", "StreamAnswer", "StreamNotification"];

/** Emits the typed layer of Concordance's TypeScript client. */
export function emitConcordanceClient(document: ProtocolDocument): Map<string, string> {
  const protocol = protocolNamed(document, "concordance");
  const spoken = [...socketTypes(protocol), ...ENVELOPES];
  const under = (code: string) => underBanner("spec/concordance/*.tsp", code);
  return new Map(
    Object.entries({
      // `Change` is the parameter type of a notification without the name of the subscription, in the form that watchers receive.
      "types.ts": under(emitTypes({ ...protocol, $defs: reachableDefinitions(protocol, [...spoken, "Change"]) }, "readonly ")),
      "calls.ts": under(emitMethodCalls(protocol)),
      "close-codes.ts": under(emitCloseCodes(protocol)),
      "error-codes.ts": emitRpcErrorCodes(protocol),
      "limits.ts": under(emitLimits({ ...protocol, limits: selectLimits(protocol, CLIENT_LIMITS) })),
      "large-integers.ts": copiedFile("packages/json/large-integers.ts"),
      "resume-cursor.ts": copiedFile("scripts/generate/client-runtime/resume-cursor.ts"),
      "versions.ts": under(emitVersions(protocol)),
    }).map(([name, content]) => [`${FOLDER}/${name}`, content]),
  );
}
