import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { SerializerWriter } from "../../../spec/protocol/src/emit/serializer-writer.ts";
import { importRuntime } from "../../../spec/protocol/src/emit/serializers.ts";
import { literal } from "../../../spec/protocol/src/emit/source-code.ts";
import { sourceFile } from "./source-file.ts";

/**
 * Emits functions that serialize values and events. For durable events, the caller passes the fields added by the log already
 * serialized.
 */
export function emitLogSerializers(protocol: ProtocolModel): string {
  const writer = new SerializerWriter(protocol, { trustsFormats: true, trustsValues: true, hasLog: true });
  for (const { model, durable } of protocol.events) if (!durable) writer.use(model);
  writer.useResponses();
  for (const { result } of protocol.methods) writer.use(result);
  for (const { params } of protocol.notifications) writer.use(params);
  const durable = protocol.events.filter((event) => event.durable);
  const logFunctions = durable.map(({ model, type }) => writer.logFunction(model, type));
  const functions = writer.functions();
  const types = [...new Set([...writer.used(), ...durable.map(({ model }) => model), "DurableEvent"])].sort();
  return sourceFile(
    "spec/main.tsp",
    ['import type { LogBody, Untyped } from "../runtime/handler-types.ts";', importRuntime([...functions, ...logFunctions])].join("\n"),
    `import type {\n${types.map((name) => `  ${name},\n`).join("")}} from "./types.ts";`,
    ...functions,
    ...logFunctions,
    `/** A durable event without the fields added by the log. */
export type DurableEventBody = LogBody<DurableEvent>;`,
    `/**
 * Writes a durable event as JSON.
 *
 * @param head the fields added by the log, serialized by \`logHead\`
 */
export function serializeDurable(event: DurableEventBody, head: string): string {
  switch (event.type) {
${durable.map(({ model, type }) => `    case ${literal(type)}:\n      return log${model}(event, head);`).join("\n")}
    default:
      // A newer version has written it to the log, with the fields of the head.
      return JSON.stringify(event);
  }
}`,
    `/** Serializes the fields added by the log. */
export function logHead(sessionId: string, seq: number, ts: number): string {
  return \`,"sessionId":"\${sessionId}","seq":\${seq},"ts":\${ts}\`;
}`,
  );
}
