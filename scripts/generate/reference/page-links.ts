import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { anchor, code, link } from "./markdown.ts";

/** A page of the reference. */
export interface Page {
  /** Path relative to the folder of the reference, without extension. */
  path: string;
  title: string;
  markdown: string;
  /** Subject of the page, for the start page. */
  about?: string;
}

/** File names of the pages that others link to. All pages of a protocol are in one folder. */
export const PAGES = {
  messages: "messages",
  events: "events",
  errors: "errors",
  permissions: "permissions",
  types: "types",
} as const;

/** Returns the path of a page of a protocol. */
export function pagePath(protocol: ProtocolModel, name: string): string {
  return `${protocol.name}/${name}`;
}

/** Returns the file name of the page with the endpoints of a tag. */
export function tagPageName(tag: string): string {
  return `rest-${anchor(tag)}`;
}

export function toMessage(type: string): string {
  return link(code(type), `${PAGES.messages}.md#${anchor(type)}`);
}

export function toEvent(type: string): string {
  return link(code(type), `${PAGES.events}.md#${anchor(type)}`);
}

export function toError(name: string): string {
  return link(code(name), `${PAGES.errors}.md#${anchor(name)}`);
}

export function toType(name: string): string {
  return link(name, `${PAGES.types}.md#${anchor(name)}`);
}

export function toPermission(value: string): string {
  return link(code(value), `${PAGES.permissions}.md`);
}
