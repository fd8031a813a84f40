import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { readTextSync } from "../../../../packages/text-files/decode-text.ts";
import type { Texts } from "../../../shared/delivery.ts";
import { CommandError } from "../../errors.ts";

const HEADINGS = { message: "=== Commit message ===", title: "=== Title ===", body: "=== Description ===" };
const INTRODUCTION = "Edit the texts below their headings. An empty message or title cancels.";

/** The texts of a session's delivery, in a file that stays until they are used. */
export class TextsFile {
  readonly #path: string;

  constructor(sessionId: string) {
    this.#path = join(process.env["XDG_STATE_HOME"] || join(homedir(), ".local", "state"), "diminuendo", `ship-${sessionId}.md`);
  }

  /** @throws TextFileError */
  read(): Texts {
    return existsSync(this.#path) ? parseTexts(readTextSync(this.#path)) : {};
  }

  /** Stores texts, or removes the file if there are none. */
  write(texts: Texts): void {
    const parts = Object.entries(HEADINGS).flatMap(([name, heading]) => {
      const text = texts[name as keyof Texts];
      return text === undefined ? [] : `${heading}\n${text}\n`;
    });
    rmSync(this.#path, { force: true });
    if (parts.length === 0) return;
    mkdirSync(dirname(this.#path), { recursive: true, mode: 0o700 });
    writeFileSync(this.#path, [`${INTRODUCTION}\n`, ...parts].join("\n"), { mode: 0o600 });
  }

  /** Lets the user edit texts, and returns them. @throws CommandError if the editor fails */
  edit(texts: Texts): Texts {
    this.write(texts);
    const editor = process.env["VISUAL"] || process.env["EDITOR"] || "vi";
    // As for git, the variable is a command line, such as `code --wait`.
    const { status } = spawnSync("sh", ["-c", `${editor} "$1"`, "sh", this.#path], { stdio: "inherit" });
    if (status !== 0) throw new CommandError(`The editor ${editor} has failed, so nothing was delivered. Set EDITOR, or add --yes.`);
    return this.read();
  }
}

/** Returns the texts below their headings. Lines that begin with `#` stay, as they are headings of Markdown. Pure. */
export function parseTexts(content: string): Texts {
  const texts: Texts = {};
  let current: keyof Texts | undefined;
  for (const line of content.split(/\r\n?|\n/)) {
    const name = (["message", "title", "body"] as const).find((each) => HEADINGS[each] === line.trim() && texts[each] === undefined);
    current = name ?? current;
    if (current !== undefined) texts[current] = name === undefined ? `${texts[current]}${line}\n` : "";
  }
  return Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, text.trim()]));
}
