import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, onTestFinished } from "vitest";

const run = promisify(execFile);

export const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
/** The address of the gateway in commands and programs of the documentation. */
const WRITTEN_ADDRESS = "http://127.0.0.1:8080";

/** A Markdown page whose commands and programs are run as written, except for the address of the gateway. */
export class Page {
  readonly path: string;
  readonly text: string;

  private constructor(path: string, text: string) {
    this.path = path;
    this.text = text;
  }

  /** @param path relative to the repository */
  static async read(path: string): Promise<Page> {
    return new Page(path, await readFile(join(ROOT, path), "utf8"));
  }

  /** The part of the page below a heading, up to the next one of the same level. */
  section(heading: string): Page {
    const [, rest] = this.text.split(`\n## ${heading}\n`);
    return new Page(this.path, rest?.split("\n## ")[0] ?? expect.fail(`${this.path} has no section "${heading}".`));
  }

  /** The page with another address in place of one that is written there. */
  with(written: string, actual: string): Page {
    return new Page(this.path, this.text.replaceAll(written, actual));
  }

  /** The first code block of a language that contains a text. */
  block(language: string, content: string): string {
    const blocks = [...this.text.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\``, "gms"))].map(([, code = ""]) => code);
    return blocks.find((code) => code.includes(content)) ?? expect.fail(`${this.path} has no ${language} block with ${content}.`);
  }

  /** The cells of all table rows whose first cell is code. */
  rows(): string[][] {
    return [...this.text.matchAll(/^\| (`.*) \|$/gm)].map(([, row = ""]) => row.split(" | ").map((cell) => cell.trim()));
  }

  /** Runs the shell commands of a block in the checkout, with the Node version of this process. */
  async runShell(
    content: string,
    url: string,
    env: Record<string, string> = {},
    shell: "sh" | "bash" = "sh",
  ): Promise<{ stdout: string; stderr: string; code: number }> {
    const script = this.block(shell, content).replaceAll(WRITTEN_ADDRESS, url);
    const path = `${dirname(process.execPath)}:${process.env["PATH"]}`;
    const options = { cwd: ROOT, env: { ...process.env, PATH: path, ...env }, timeout: 100_000 };
    const running = run(shell, ["-c", script], options);
    running.child.stdin?.end();
    const ended = await running.catch((error: { stdout: string; stderr: string; code: number }) => error);
    return { code: 0, ...ended };
  }

  /** Runs a program in the checkout, with the SDK that `npm ci` has compiled, and returns its output. */
  async runProgram(content: string, url: string): Promise<string> {
    const folder = await mkdtemp(join(ROOT, "node_modules/.docs-"));
    onTestFinished(() => rm(folder, { recursive: true, force: true }));
    await writeFile(join(folder, "example.mjs"), this.block("ts", content).replaceAll(WRITTEN_ADDRESS, url));
    const { stdout } = await run(process.execPath, ["example.mjs"], { cwd: folder, timeout: 20_000 });
    return stdout;
  }
}
