import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { ChangeKind } from "../change.ts";
import { classify } from "../classify.ts";
import type { Sample } from "../sample.ts";

export type Edit = (after: Sample) => void;
export type Expected = [kind: ChangeKind, path: string, breaking: boolean];

/** The only item of a list. */
export function one<Item>([item]: readonly Item[]): Item {
  if (item === undefined) throw new Error("There is none.");
  return item;
}

export function found(before: Sample, after: Sample): Expected[] {
  return classify(before, after).flatMap(({ changes }) => changes.map(({ kind, path, breaking }): Expected => [kind, path, breaking]));
}

export const inChat =
  (edit: (chat: ProtocolModel) => void): Edit =>
  ({ chat }) =>
    edit(chat);
export const inType = (name: string, edit: (schema: JsonSchema) => void): Edit => inChat(({ $defs }) => edit($defs[name] ?? {}));
export const inField = (type: string, field: string, change: JsonSchema): Edit =>
  inType(type, ({ properties = {} }) => Object.assign(properties[field] ?? {}, change));
export const set =
  <Target extends object>(target: (after: Sample) => Target, change: Partial<Target>): Edit =>
  (after) => {
    Object.assign(target(after), change);
  };
export const message = ({ chat }: Sample) => one(chat.messages);
export const method = ({ chat }: Sample) => one(chat.methods);
export const code = ({ chat }: Sample) => one(chat.errorCodes);
export const endpoint = ({ endpoint }: Sample) => endpoint;
export const response = ({ endpoint }: Sample) => one(endpoint.responses);
export const limit = (name: string, value: number): Edit =>
  inChat(({ limits }) => Object.assign(one(limits.filter((limit) => limit.name === name)), { value }));
export const openapi = ({ openapi }: Sample) => one(Object.values(openapi[`chat`]?.paths?.["/rooms/{room}"] ?? {}));
export const header = (after: Sample) => one(Object.values(one(Object.values(openapi(after).responses ?? {})).headers ?? {}));
/** A field of a type that is gone. */
export const without = (type: string, field: string): Edit =>
  inType(type, (schema) => {
    delete schema.properties?.[field];
    schema.required = (schema.required ?? []).filter((name) => name !== field);
  });
export const required = (type: string, field: string): Edit =>
  inType(type, (schema) => (schema.required = [...(schema.required ?? []), field]));
export const optional = (type: string, field: string): Edit =>
  inType(type, (schema) => (schema.required = (schema.required ?? []).filter((name) => name !== field)));
export const POST = "POST /rooms/{room}";

/** An edit of the spec with the changes to report. `undo` lists those to report for the opposite edit. */
export interface Case {
  name: string;
  edit: Edit;
  told: Expected[];
  undo?: Expected[];
}
