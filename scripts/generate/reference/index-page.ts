import { basename, relative } from "node:path/posix";
import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { code, heading, link, list, page, table } from "./markdown.ts";
import type { Page } from "./page-links.ts";
import { waysIn } from "./ways-in.ts";

/** A protocol with its pages. */
export interface PageGroup {
  protocol: ProtocolModel;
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
export function indexPage(groups: readonly PageGroup[], documents: readonly string[], folder: string): Page {
  return {
    path: "index",
    title: "Reference",
    markdown: page(
      heading(1, "Reference"),
      "All messages, events, endpoints and types, with an example of each. The pages and the machine-readable documents are generated from the same spec.",
      ...waysIn(),
      ...groups.map(({ protocol, pages }) =>
        page(
          heading(2, protocolTitle(protocol)),
          protocol.doc,
          table(
            ["path", "protocol"],
            protocol.sockets.map(({ path, doc }) => [code(path), doc.split("\n\n")[0] ?? ""]),
          ),
          list(pages.map(({ title, path }) => link(title, `${path}.md`))),
        ),
      ),
      heading(2, "Machine-readable documents"),
      list(documents.flatMap((path) => documentLines(path, folder))),
      `${link("The complete spec as one JSON document", relative(folder, "generated/protocol.json"))}. The types link to their JSON Schemas (2020-12): ${groups
        .map(({ protocol }) => link(protocolTitle(protocol), `${protocol.name}/types.md`))
        .join(", ")}.`,
    ),
  };
}

/** Returns the display name of a protocol. */
function protocolTitle({ name }: ProtocolModel): string {
  return `${name.charAt(0).toUpperCase()}${name.slice(1)}`;
}

function documentLines(path: string, folder: string): string[] {
  const [, kind = ""] = path.split("/");
  const { name, about } = DOCUMENTS[kind] ?? { name: kind, about: "" };
  const variants = Object.entries(kind === "openapi" ? OPENAPI_VARIANTS : {}).map(
    ([variant, about]) => `OpenAPI 3.0: ${code(`/docs/openapi/${basename(path, ".json")}-${variant}.json`)} (${about})`,
  );
  return [`${name}: ${link(basename(path), relative(folder, path))} (${about})`, ...variants];
}
