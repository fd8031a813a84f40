import { type Document, isScalar, LineCounter, parseDocument } from "yaml";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { Skill } from "../../../generated/gateway/types.ts";
import { decodeText, TextFileError } from "../../../packages/text-files/decode-text.ts";
import { invalidSkill, quoted } from "./invalid-skill.ts";

/** Name of the file that makes a folder a skill. */
export const SKILL_FILE = "SKILL.md";

/** The fields of a `SKILL.md` that the gateway uses. */
export type SkillHeader = Pick<Skill, "name" | "description" | "compatibility">;

export interface ReadSkill {
  readonly header: SkillHeader;
  /** The file as agents can read it: UTF-8 without a byte order mark, line feeds, and a header of valid YAML. */
  readonly text: string;
}

/** Maximum lengths, in code points. */
const DESCRIPTION_LENGTH = 1024;
const COMPATIBILITY_LENGTH = 500;
const NAME = new RegExp(SCALARS.SkillName.pattern);
const NAME_LENGTH = SCALARS.SkillName.maxLength;

/** Space in texts that were copied from a web page. YAML does not take it for one. */
const NO_BREAK_SPACE = "\u00a0";
const FENCE = /^---\s*$/;
/** First line of a field. */
const FIELD = /^([A-Za-z][\w-]*)[ \t]*:(?:[ \t]+(.*))?$/;
/** Fields with a text. People often write it without the quotes that YAML requires, as in `description: Use when: …`. */
const TEXT_FIELDS: readonly string[] = ["name", "description", "license", "compatibility"];
/** Field with a text or a list. */
const TOOLS_FIELD = "allowed-tools";

/**
 * Reads a `SKILL.md` as people and their editors save it. Pure.
 *
 * @throws GatewayError INVALID_MESSAGE that names the problem and the remedy
 */
export function readSkillFile(bytes: Uint8Array): ReadSkill {
  const lines = textOf(bytes)
    .replace(/\r\n?/g, "\n")
    .replace(/^(?:[ \t]*\n)+/, "")
    .split("\n");
  if (!FENCE.test(lines[0] ?? "")) {
    throw invalidSkill(
      `${SKILL_FILE} does not begin with a header. Begin it with the lines "---", "name: my-skill", "description: …" and again "---".`,
    );
  }
  const end = lines.findIndex((line, index) => index > 0 && FENCE.test(line));
  if (end < 0) throw invalidSkill(`The header of ${SKILL_FILE} has no end. Add a line of three hyphens below the description.`);
  const { document, yaml } = parsed(lines.slice(1, end).join("\n").replaceAll(NO_BREAK_SPACE, " "));
  return { header: headerOf(document), text: ["---", yaml, "---", ...lines.slice(end + 1)].join("\n") };
}

function textOf(bytes: Uint8Array): string {
  try {
    return decodeText(bytes, SKILL_FILE);
  } catch (error) {
    if (error instanceof TextFileError) throw invalidSkill(error.message);
    throw error;
  }
}

/** Parses a header. If it is not valid, puts those texts into quotes that need them. */
function parsed(yaml: string): { document: Document.Parsed; yaml: string } {
  const document = parse(yaml);
  if (document.errors.length === 0 && TEXT_FIELDS.every((name) => hasText(document, name))) return { document, yaml };
  const requoted = fieldsOf(yaml).map(withQuotes).join("\n");
  const second = parse(requoted);
  const [error] = second.errors;
  if (error === undefined) return { document: second, yaml: requoted };
  const counter = new LineCounter();
  const [first = error] = parseDocument(yaml, { ...OPTIONS, lineCounter: counter }).errors;
  // The first line of the header is the second one of the file.
  const line = counter.linePos(first.pos[0]).line + 1;
  throw invalidSkill(
    `${SKILL_FILE}, line ${line} is not valid YAML: ${first.message}. Put the text after the colon into quotes, or correct it.`,
  );
}

/** Without a schema for numbers and the like, a name such as `123` stays a text. */
const OPTIONS = { schema: "failsafe", prettyErrors: false } as const;

function parse(yaml: string): Document.Parsed {
  return parseDocument(yaml, OPTIONS);
}

/** Splits a header into its fields. Indented lines belong to the field above. */
function fieldsOf(yaml: string): string[] {
  const fields: string[] = [];
  for (const line of yaml.split("\n")) {
    if (fields.length === 0 || FIELD.test(line)) fields.push(line);
    else fields.push(`${fields.pop()}\n${line}`);
  }
  return fields;
}

function withQuotes(field: string): string {
  const [first = "", ...more] = field.split("\n");
  const [, name = "", start = ""] = FIELD.exec(first) ?? [];
  if (!TEXT_FIELDS.includes(name) && name !== TOOLS_FIELD) return field;
  const document = parse(field);
  if (document.errors.length === 0 && (name === TOOLS_FIELD || hasText(document, name))) return field;
  const words = [start, ...more].map((line) => line.trim()).filter((line) => line !== "");
  return `${name}: ${JSON.stringify(words.join(" "))}`;
}

/** Whether a field is missing or a text. In a description without quotes, `#` begins a word such as `#general`, and not a comment. */
function hasText(document: Document.Parsed, name: string): boolean {
  const node = document.has(name) ? document.get(name, true) : undefined;
  if (node === undefined || node === null) return true;
  return isScalar(node) && !(name === "description" && node.type === "PLAIN" && Boolean(node.comment));
}

function headerOf(document: Document.Parsed): SkillHeader {
  const textOfField = (name: string) => {
    const value = document.get(name);
    return typeof value === "string" ? value.trim() : "";
  };
  const [name, description, compatibility] = [textOfField("name"), textOfField("description"), textOfField("compatibility")];
  if (name === "") throw invalidSkill(`${SKILL_FILE} has no name. Add a line such as "name: my-skill" to its header.`);
  checkName(name);
  if (description === "") {
    throw invalidSkill(
      `${SKILL_FILE} has no description. Add a line to its header that says what the skill does and when to use it: "description: …".`,
    );
  }
  checkLength("description", description, DESCRIPTION_LENGTH);
  checkLength("compatibility", compatibility, COMPATIBILITY_LENGTH);
  return { name, description, compatibility };
}

function checkName(name: string): void {
  if (name.length > NAME_LENGTH) {
    throw invalidSkill(`The name in ${SKILL_FILE} has ${name.length} characters. Shorten it to ${NAME_LENGTH}.`);
  }
  if (NAME.test(name)) return;
  const better = name
    .normalize("NFKD")
    .toLowerCase()
    .replace(/\p{M}+/gu, "")
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-|-$/g, "");
  const advice = better === "" ? "" : ` Write for example "${better}".`;
  throw invalidSkill(
    `The name ${quoted(name)} in ${SKILL_FILE} may only have the letters a to z, digits, and single hyphens between them.${advice}`,
  );
}

function checkLength(field: string, text: string, most: number): void {
  const { length } = [...text];
  if (length > most) throw invalidSkill(`The ${field} in ${SKILL_FILE} has ${length} characters. Shorten it to ${most}.`);
}
