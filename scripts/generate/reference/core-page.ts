import { readFileSync } from "node:fs";
import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { belongsTo, CORE_MESSAGES, CORE_PROFILE } from "../../../spec/core/profile.ts";
import type { Examples } from "../examples.ts";
import { block, code, heading, page, table } from "./markdown.ts";
import { type Page, pagePath, toEvent, toMessage } from "./page-links.ts";

/** Returns the page for authors of a server, with the messages and rules of the core profile. */
export function corePage(protocol: ProtocolModel, minimal: Examples): Page {
  const title = "Write a server: the core profile";
  const messages = protocol.messages.flatMap(({ type, reply }) => {
    const fields = CORE_MESSAGES[type];
    return fields === undefined ? [] : [[toMessage(type), fields.map(code).join(", "), toEvent(reply)]];
  });
  const rules = protocol.requirements.filter((rule) => belongsTo(CORE_PROFILE, rule)).map(({ id, sentence }) => [code(id), sentence]);
  const introduction = readFileSync(new URL("../../../spec/core/introduction.md", import.meta.url), "utf8").trim();
  const named = [introduction, toEvent("error"), ...messages.flat()].join();
  const frames = protocol.events.filter(({ type }) => named.includes(toEvent(type))).map(({ model }) => JSON.stringify(minimal.get(model)));
  const markdown = page(
    heading(1, title),
    introduction,
    heading(2, `The ${messages.length} messages`),
    table(["message", "fields besides `type` and `ref`", "reply"], messages),
    heading(2, "Rules"),
    `A failed check names one of these rules. "Is \`CODE\`" means that the reply is an ${toEvent("error")} with this code.`,
    table(["rule", "text"], rules),
    heading(2, "Smallest frames"),
    "Examples of the events above, with only their required fields.",
    block("text", frames.join("\n")),
  );
  return { path: pagePath(protocol, "core"), title, markdown };
}
