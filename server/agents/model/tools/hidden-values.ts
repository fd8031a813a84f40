import { fillMarkers, markerOffsets, matchMarkers, type RedactedText, redactText } from "../../../core/security/redacted-text.ts";
import { REDACTED, type SecretValues } from "../../../core/security/secret-values.ts";
import { isRecord } from "../../../core/util/objects.ts";
import { type EditResult, replaceOnce, withLineEnds } from "./text-edit.ts";
import { ToolFailure } from "./tool.ts";

/** The way for a model to write the marker as a word, once it could also stand for a secret. */
const LITERAL = "[redacted:literal]";
const REJECTION = [
  `Nothing was done, because ${REDACTED} stands for a secret that is hidden from you, and would take its place.`,
  "Use edit_file and leave that part as it is, or use a command that reads the value from its file or variable.",
  `If you mean the word itself, write ${LITERAL}, which becomes ${REDACTED}.`,
].join(" ");

/**
 * Hides secrets from a model, and keeps their marker out of files, commands and other tools. In a file that the model changes, a marker
 * becomes the secret that the file has there. Other markers are rejected once the model may have received one in place of a secret.
 */
export class HiddenValues {
  readonly #secrets: SecretValues;
  /** Whether the model may have received a marker in place of a secret. */
  #hasHidden = false;

  constructor(secrets: SecretValues) {
    this.#secrets = secrets;
  }

  /** Removes secrets from a JSON value for the model. */
  hide<Value>(value: Value): Value {
    const clean = this.#secrets.removeFrom(value);
    this.#hasHidden ||= clean !== value && JSON.stringify(clean) !== JSON.stringify(value);
    return clean;
  }

  /** Records a JSON value for the model that may have been redacted elsewhere, such as the stored conversation. */
  received(value: unknown): void {
    this.#hasHidden ||= hasMarker(value);
  }

  /** Returns the input of a tool as the model means it. @throws ToolFailure if it may have a marker in place of a secret */
  checked<Input>(input: Input): Input {
    if (!this.#hasHidden || input === undefined) return input;
    if (hasMarker(input)) throw new ToolFailure(REJECTION);
    const json = JSON.stringify(input);
    return json.includes(LITERAL) ? (JSON.parse(json.replaceAll(LITERAL, REDACTED)) as Input) : input;
  }

  /** Returns the new content of a file with the secrets of the former one. @throws ToolFailure */
  written(former: string, content: string): string {
    const redacted = redactText(former, this.#secrets);
    return this.#filled(redacted, content, matchMarkers(redacted, content));
  }

  /** Like `replaceOnce`, for texts that refer to the file as the model sees it. @throws ToolFailure */
  edited(former: string, oldText: string, newText: string): EditResult {
    const { shown, values } = redactText(former, this.#secrets);
    const wanted = withLineEnds(oldText, "\n");
    const count = markerOffsets(wanted).length;
    const plain = withLineEnds(shown, "\n");
    const first = markerOffsets(plain.slice(0, Math.max(0, plain.indexOf(wanted)))).length;
    const part: RedactedText = { shown: wanted, values: values.slice(first, first + count) };
    if (count > 0) {
      // Lines that differ only in their secrets look the same to the model.
      const tried = replaceOnce(shown, wanted, newText);
      if (tried.kind !== "edited") return tried;
    }
    const matched = count === 1 && markerOffsets(newText).length === 1 ? part.values : matchMarkers(part, newText);
    return replaceOnce(former, fillMarkers(wanted, part.values), this.#filled(part, newText, matched));
  }

  /** Returns a note for a model that has written a marker into a file with secrets; else an empty text. */
  noteOn(given: string, stored: string): string {
    const isKept = given.includes(REDACTED) && this.#secrets.split(stored).length > 1;
    return isKept ? `The file keeps its secrets where you see ${REDACTED}. To replace one with that word, write ${LITERAL}.` : "";
  }

  #filled(former: RedactedText, text: string, values: readonly (string | undefined)[]): string {
    if (!this.#hasHidden) return fillMarkers(text, values);
    const onlyMovesWords = values.length <= former.values.length && former.values.every((value) => value === REDACTED);
    if (values.includes(undefined) && !onlyMovesWords) throw new ToolFailure(REJECTION);
    const filled = fillMarkers(text, values);
    return former.shown.includes(LITERAL) ? filled : filled.replaceAll(LITERAL, REDACTED);
  }
}

/** Whether a JSON value has a marker in one of its texts. Iterates, because a model decides how deep the value is. */
function hasMarker(value: unknown): boolean {
  const pending = [value];
  for (const item of pending) {
    if (typeof item === "string" && item.includes(REDACTED)) return true;
    if (Array.isArray(item) || isRecord(item)) for (const inner of Object.values(item)) pending.push(inner);
  }
  return false;
}
