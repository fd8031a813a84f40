import type { ProtocolDocument } from "@diminuendo/typespec-protocol/model";
import { emitMethodCalls } from "../../spec/protocol/src/emit/methods.ts";
import { emitCloseCodes, emitErrorCodes, emitLimits, emitSockets, emitVersions } from "../../spec/protocol/src/emit/tables.ts";
import { emitTypes } from "../../spec/protocol/src/emit/types.ts";
import { protocolNamed, reachableDefinitions, referencesOf, selectLimits, socketTypes } from "./client-parts.ts";
import { emitRestClient } from "./emit/rest-client.ts";
import { emitCalls, emitClientMethods, emitEventMap } from "./emit/sdk.ts";
import { copiedFile, underBanner } from "./emit/source-file.ts";

const FOLDER = "clients/typescript/src/generated";
/** The gateway has a copy, too, so that both separate texts alike. */
const PARAGRAPH_BREAK = "scripts/generate/runtime/paragraph-break.ts";

/** Limits that the client checks or uses itself. Others are omitted to keep the SDK small. */
const CLIENT_LIMITS = [
  "frameBytes",
  "messagesPerWindow",
  "triggersPerWindow",
  "roomDataBytes",
  "roomMetaBytes",
  "processInputsPerWindow",
  "messageWindow",
  "heartbeatInterval",
  "acpFrameBytes",
];

/** Types of data that other types do not refer to: in errors, and in the journal's entries. */
const DATA_TYPES = ["AcpErrorData", "ProblemDetails", "JournalData", "PushMessage", "WebhookNotification"];

/** Emits the typed layer of the TypeScript SDK. */
export function emitSdk(document: ProtocolDocument): Map<string, string> {
  const protocol = protocolNamed(document, "gateway");
  const spoken = [...socketTypes(protocol), ...referencesOf(protocol.operations), ...DATA_TYPES];
  return new Map(
    Object.entries({
      "types.ts": underBanner("spec/main.tsp", emitTypes({ ...protocol, $defs: reachableDefinitions(protocol, spoken) })),
      "events.ts": emitEventMap(protocol),
      "calls.ts": emitCalls(protocol),
      "gateway-methods.ts": emitClientMethods(protocol),
      "rest-resources.ts": emitRestClient(protocol),
      "method-calls.ts": underBanner("spec/acp/*.tsp", emitMethodCalls(protocol)),
      "close-codes.ts": underBanner("spec/common/errors.tsp", emitCloseCodes(protocol)),
      "error-codes.ts": underBanner("spec/common/errors.tsp", emitErrorCodes(protocol)),
      "limits.ts": underBanner("spec/common/limits.tsp", emitLimits({ ...protocol, limits: selectLimits(protocol, CLIENT_LIMITS) })),
      "event-json.ts": copiedFile("scripts/generate/client-runtime/event-json.ts"),
      "drop-gate.ts": copiedFile("scripts/generate/client-runtime/drop-gate.ts"),
      "paragraph-break.ts": copiedFile(PARAGRAPH_BREAK),
      "large-integers.ts": copiedFile("packages/json/large-integers.ts"),
      "resume-cursor.ts": copiedFile("scripts/generate/client-runtime/resume-cursor.ts"),
      "sockets.ts": underBanner("spec/acp/acp.tsp", emitSockets(protocol)),
      "versions.ts": underBanner("spec/main.tsp", emitVersions(protocol)),
    }).map(([name, content]) => [`${FOLDER}/${name}`, content]),
  );
}
