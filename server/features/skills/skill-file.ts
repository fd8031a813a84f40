import { type Document, isScalar, LineCounter, parseDocument, type Scalar } from "yaml";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { Skill } from "../../../generated/gateway/types.ts";
import { decodeText, TextFileError } from "../../../packages/text-files/decode-text.ts";
import { shortened } from "../../core/util/text.ts";
import { invalidSkill, quoted, SKILL_FILE } from "./file-rules.ts";

/** The fields of a `SKILL.md` that the gateway uses. */
export type SkillHeader = Pick<Skill, "name" | "description" | "compatibility" | "warnings">;

export interface ReadSkill {
  readonly header: SkillHeader;
  /** The file as agents can read it: UTF-8 without a byte order mark, line feeds, and a header of valid YAML within the limits. */
  readonly text: string;
}

/** Maximum lengths, in code points. */
const LENGTHS = { description: 1024, compatibility: 500 } as const;
const NAME = new RegExp(SCALARS.SkillName.pattern);
const NAME_LENGTH = SCALARS.SkillName.maxLength;

/** Space in texts that were copied from a web page. YAML does not take it for one. */
const NO_BREAK_SPACE = "\u00a0";
const FENCE = /^---\s*$/;
/** First line of a field. */
const FIELD = /^([A-Za-z][\w-]*)[ \t]*:(?:[ \t]+(?![ \t])(.*))?$/;
/** Fields with a text. People often write it without the quotes that YAML requires, as in `description: Use when: …`. */
const TEXT_FIELDS: readonly string[] = ["name", "description", "license", "compatibility"];
/** Fields whose value is a map, which quotes would destroy. Any other may be a text, as in `argument-hint: [file] [format]`. */
const MAP_FIELDS: readonly string[] = ["metadata", "hooks"];

/**
 * Reads a `SKILL.md` as people and their editors save it, and corrects what would keep agents from loading it. Pure.
 *
 * @param folder name of the folder that it was uploaded in; null if there is none
 * @throws GatewayError INVALID_MESSAGE that names the problem and the remedy
 */
export function readSkillFile(bytes: Uint8Array, folder: string | null = null): ReadSkill {
  const lines = decodedText(bytes)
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
  const given = headerOf(document);
  const { header, moved } = corrected(given, folder);
  return { header, text: ["---", withFields(yaml, given, header), "---", ...moved, ...lines.slice(end + 1)].join("\n") };
}

function decodedText(bytes: Uint8Array): string {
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
  const isText = TEXT_FIELDS.includes(name);
  if (name === "" || MAP_FIELDS.includes(name) || (!isText && start === "" && name !== "allowed-tools")) return field;
  const document = parse(field);
  if (document.errors.length === 0 && (!isText || hasText(document, name))) return field;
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
  if (description === "") {
    throw invalidSkill(
      `${SKILL_FILE} has no description. Add a line to its header that says what the skill does and when to use it: "description: …".`,
    );
  }
  return { name, description, compatibility };
}

/** Returns a header within the rules of the format, and the paragraphs that keep what does not fit into it. */
function corrected(given: SkillHeader, folder: string | null): { header: SkillHeader; moved: string[] } {
  const name = skillName(given.name, folder);
  const header = { ...given, name };
  const warnings: string[] = [];
  const moved: string[] = [];
  if (given.name === "") {
    warnings.push(`${SKILL_FILE} has no name. It gets the name "${name}" from its folder.`);
  } else if (name !== given.name) {
    warnings.push(`The name ${quoted(given.name)} in ${SKILL_FILE} is not valid. It is changed to "${name}".`);
  } else if (folder !== null && folder !== name) {
    warnings.push(`The folder ${quoted(folder)} does not have the name of the skill. Agents get it in the folder "${name}".`);
  }
  for (const field of ["description", "compatibility"] as const) {
    const { length } = [...given[field]];
    if (length <= LENGTHS[field]) continue;
    header[field] = shortened(given[field], LENGTHS[field]);
    moved.push(`Complete ${field}: ${given[field]}\n`);
    warnings.push(
      `The ${field} in ${SKILL_FILE} has ${length} characters. It is shortened to ${LENGTHS[field]}, and the complete text precedes the instructions.`,
    );
  }
  return { header: warnings.length === 0 ? header : { ...header, warnings }, moved };
}

/** Replaces the values of the fields that were corrected. The rest of the header stays as it is written. */
function withFields(yaml: string, given: SkillHeader, header: SkillHeader): string {
  let changed = yaml;
  for (const field of ["name", "description", "compatibility"] as const) {
    if (header[field] === given[field]) continue;
    if (given[field] === "") {
      const others = fieldsOf(changed).filter((other) => FIELD.exec(other.split("\n")[0] ?? "")?.[1] !== field);
      changed = [`${field}: ${JSON.stringify(header[field])}`, ...others].join("\n");
      continue;
    }
    const [start, end] = (parse(changed).get(field, true) as Scalar.Parsed).range;
    // A text of several lines includes its last line end.
    const rest = changed.slice(changed[end - 1] === "\n" ? end - 1 : end);
    changed = `${changed.slice(0, start)}${JSON.stringify(header[field])}${rest}`;
  }
  return changed;
}

/** Returns the name of a skill. One in a folder may have another spelling, such as "Release Notes" or "acme:notes", or none. */
function skillName(name: string, folder: string | null): string {
  if (name.length > NAME_LENGTH) {
    throw invalidSkill(`The name in ${SKILL_FILE} has ${name.length} characters. Shorten it to ${NAME_LENGTH}.`);
  }
  if (NAME.test(name)) return name;
  const better = asName(name) || asName(folder ?? "");
  if (folder !== null && NAME.test(better) && better.length <= NAME_LENGTH) return better;
  if (name === "") throw invalidSkill(`${SKILL_FILE} has no name. Add a line such as "name: my-skill" to its header.`);
  const advice = better === "" ? "" : ` Write for example "${better}".`;
  throw invalidSkill(
    `The name ${quoted(name)} in ${SKILL_FILE} may only have the letters a to z, digits, and single hyphens between them.${advice}`,
  );
}

function asName(text: string): string {
  return text
    .normalize("NFKD")
    .toLowerCase()
    .replace(/\p{M}+/gu, "")
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-|-$/g, "");
}
