import { basename, relative } from "node:path/posix";
import { code, heading, link, list, page } from "./markdown.ts";
import type { Page } from "./page-links.ts";

/** A section of the start page and of the navigation. */
export interface PageGroup {
  title: string;
  about?: string;
  pages: readonly Page[];
}

/** Name and subject of the machine-readable documents, by their folder. */
const DOCUMENTS: Readonly<Record<string, { name: string; about: string }>> = {
  openapi: { name: "OpenAPI 3.1", about: "REST" },
  asyncapi: { name: "AsyncAPI 3", about: "WebSocket messages and events" },
  openrpc: { name: "OpenRPC", about: "JSON-RPC methods" },
};

/** Subject of the variants in OpenAPI 3.0, by the end of their names. They are built for a gateway, and are not in the repository. */
const OPENAPI_VARIANTS = {
  "3.0": "the same, for generators that do not support 3.1",
  basic: "one type of result for each endpoint, for generators such as progenitor",
};

/** Start page of the reference. @param documents paths of the machine-readable documents @param folder folder of the reference */
export function indexPage(opening: string, groups: readonly PageGroup[], documents: readonly string[], folder: string): Page {
  return {
    path: "index",
    title: "Reference",
    markdown: page(
      heading(1, "Reference"),
      "Tools and generators read the [OpenAPI document](../openapi/gateway.json), or one of the [other formats](#machine-readable-documents).",
      opening.trim().replaceAll(`](../../${folder}/`, "]("),
      ...groups.map(({ title, about = "", pages }) => page(heading(2, title), about, list(pages.map(pageLine)))),
      heading(2, "Machine-readable documents"),
      list(documents.flatMap((path) => documentLines(path, folder))),
      `${link("The complete spec as one JSON document", relative(folder, "generated/protocol.json"))}. Each type links to its JSON Schema (2020-12).`,
    ),
  };
}

function pageLine({ title, path, about }: Page): string {
  return link(title, `${path}.md`) + (about ? `: ${about}` : "");
}

function documentLines(path: string, folder: string): string[] {
  const [, kind = ""] = path.split("/");
  const { name, about } = DOCUMENTS[kind] ?? { name: kind, about: "" };
  const variants = Object.entries(kind === "openapi" ? OPENAPI_VARIANTS : {}).map(
    ([variant, about]) => `OpenAPI 3.0: ${code(`/docs/openapi/${basename(path, ".json")}-${variant}.json`)} (${about})`,
  );
  return [`${name}: ${link(basename(path), relative(folder, path))} (${about})`, ...variants];
}
