import { withoutEscapes } from "../../../core/util/text.ts";
import type { SignInProgress } from "../../runtime/sign-in-context.ts";

const MAX_LINES = 8;
const LINK = /https?:\/\/[^\s"'<>]*[^\s"'<>.,)]/;
/** A request for input, such as `Enter the authorization code:`. Only the end of a line counts, so that a device code does not. */
const CODE_PROMPT = /\b(?:paste|enter)\b.{0,40}\bcode\b[^:>]{0,40}[:>]\s*$/i;
/** Lines of package managers and of Node.js, whose links are unrelated. */
const UNRELATED = /^(?:npm (?:notice|warn)|\(node:\d+\)|at )/i;

/** Lines that only introduce the link. Clients show it separately, and no browser opens. */
const INTRODUCTION = /^opening .*browser|^(?!.*\bcode\b).*\b(?:visit|open|navigate)\b.*:$/i;

/** The link and the instructions in the text that a program prints during a sign-in. */
export class PrintedInstructions {
  #url: string | undefined;
  #lines: string[] = [];
  #needsCode = false;

  /** Null until the program has printed a link. */
  get progress(): SignInProgress | null {
    return this.#url === undefined ? null : { url: this.#url, message: this.#lines.join("\n"), needsCode: this.#needsCode };
  }

  /** Handles a complete line. */
  line(printed: string): void {
    const line = withoutEscapes(printed).trim();
    if (line === "" || UNRELATED.test(line)) return;
    const url = LINK.exec(line)?.[0];
    // Links in error messages do not replace that of the sign-in. A new attempt has the same address with other parameters.
    const isSignInLink = url !== undefined && (this.#url === undefined || withoutQuery(url) === withoutQuery(this.#url));
    if (isSignInLink) this.#url = url;
    const text = isSignInLink ? line.replace(url, "").trim() : line;
    if (text === "" || INTRODUCTION.test(text)) return;
    this.#lines = [...this.#lines.filter((earlier) => earlier !== text), text].slice(-MAX_LINES);
  }

  /** Handles the text after the last line end. A prompt leaves its line open. */
  openLine(printed: string): void {
    this.#needsCode ||= CODE_PROMPT.test(withoutEscapes(printed));
  }
}

function withoutQuery(url: string): string {
  return url.replace(/[?#].*/, "");
}
