import { createHash } from "node:crypto";
import { NO_DRIVERS } from "../../sessions/git/drivers.ts";
import { configVariables, type Git } from "../../sessions/git/git.ts";
import type { GitPlace } from "../../sessions/git/git-sandboxes.ts";
import { openWorkTree } from "../../sessions/git/work-tree.ts";

/** Runs one filter in a sandbox, whatever the attributes of the workspace say. Its methods return null if the filter fails. */
export class FilterRun {
  /** Reason of the latest failure, as sentences. */
  failure = "";
  readonly #git: Git;
  readonly #signal: AbortSignal;

  private constructor(git: Git, signal: AbortSignal) {
    this.#git = git;
    this.#signal = signal;
  }

  /** The result is valid until the next `openWorkTree` in this place. */
  static async open(place: GitPlace, name: string, signal: AbortSignal): Promise<FilterRun> {
    const { drivers = NO_DRIVERS } = place;
    const localAttributes = `* filter=${name} -text -ident !working-tree-encoding\n`;
    // Git rejects a required filter that has only one of its commands.
    const unchanged = ["clean", "smudge"].map((step) => ({ key: `filter.${name}.${step}`, value: "cat" }));
    const settings = [...unchanged, ...drivers.settings.filter(({ value }) => value !== "")];
    const git = await openWorkTree({ ...place, drivers: { ...drivers, settings, localAttributes } });
    return new FilterRun(git.with(configVariables([[`filter.${name}.required`, "true"]])), signal);
  }

  /** Returns the ID of the object that git would store for a working file. */
  async clean(path: string, input: Buffer): Promise<string | null> {
    return (await this.#run(["hash-object", `--path=${path}`, "--stdin"], input))?.toString().trim() ?? null;
  }

  /** Returns the working file that git would write for a stored content. */
  async smudge(path: string, input: Buffer): Promise<Buffer | null> {
    const id = await this.#git.text(["hash-object", "-w", "--no-filters", "--stdin"], { input, signal: this.#signal });
    return this.#run(["cat-file", "--filters", `--path=${path}`, id]);
  }

  async #run(args: readonly string[], input?: Buffer): Promise<Buffer | null> {
    const { exitCode, output, lines } = await this.#git.run(args, { input, signal: this.#signal });
    if (exitCode === 0) return output;
    this.failure = failureIn(lines);
    return null;
  }
}

export const NOT_FOUND = "Its program, or a file that it needs, is missing in the session. SANDBOX_READ adds paths to a sandbox.";

/** Returns why a filter has failed. Git's own words repeat the command, which can contain a key. Pure. */
export function failureIn(lines: readonly string[]): string {
  return lines.some((line) => /not found$|No such file|No module named|failed 12[67]$/.test(line)) ? NOT_FOUND : "Its command fails.";
}

/** Returns the ID that a content has in git without any filter. Pure. */
export function blobId(content: Buffer): string {
  return createHash("sha1").update(`blob ${content.length}\0`).update(content).digest("hex");
}
