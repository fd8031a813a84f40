import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { Examples } from "../examples.ts";
import { fieldTable, ruleTexts, typeText } from "./fields.ts";
import { heading, jsonBlock, link, list, page } from "./markdown.ts";
import { PAGES, type Page, pagePath, toEvent, toMessage } from "./page-links.ts";

/** Page with all named types. @param schemas path of the folder with the JSON Schemas, relative to this page */
export function typesPage(protocol: ProtocolModel, schemas: string, full: Examples): Page {
  const title = "Types";
  const elsewhere = new Map([
    ...protocol.messages.map(({ model, type }): [string, string] => [model, toMessage(type)]),
    ...protocol.events.map(({ model, type }): [string, string] => [model, toEvent(type)]),
  ]);
  const sections = Object.keys(protocol.$defs).map((name) => {
    const place = elsewhere.get(name);
    const schemaLink = link("JSON Schema", `${schemas}${name}.json`);
    return place === undefined
      ? typeSection(protocol, name, schemaLink, full)
      : page(heading(2, name), list([`See ${place}.`, schemaLink]));
  });
  return {
    path: pagePath(protocol, PAGES.types),
    title,
    markdown: page(heading(1, title), "All named types, with their JSON Schemas.", ...sections),
  };
}

function typeSection({ $defs }: ProtocolModel, name: string, schemaLink: string, full: Examples): string {
  const schema = $defs[name] ?? {};
  const { description = "", properties } = schema;
  const facts = properties === undefined ? [`Type: ${typeText(schema)}.`, ...ruleTexts(schema).map((rule) => `Rule: ${rule}.`)] : [];
  return page(heading(2, name), description, list([...facts, schemaLink]), fieldTable(schema, $defs), jsonBlock(full.get(name)));
}
