import { existsSync } from "node:fs";
import { isAbsolute, join, resolve } from "node:path";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { reportStep } from "../../core/request/progress.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import { configVariables, Git, OUTSIDE } from "../../sessions/git/git.ts";
import { SIGNED_REFS } from "../../sessions/git/store-queries.ts";
import { asUser, type Setting, settingValue, workingPath } from "../folders/user-git.ts";

/** A commit, as far as signing needs it. */
export interface ListedCommit {
  readonly id: string;
  readonly parents: readonly string[];
  /** Email address of its committer. */
  readonly committer: string;
  readonly isSigned: boolean;
}

/** Time for one signature, in which the user may have to unlock a key, in ms. */
const SIGNING_MS = 120_000;
export const SIGNING_KEY = /^(gpg\.|gitsign\.|user\.signingkey$)/;
const PROGRAM_KEY = /\.(program|defaultkeycommand)$/;

/** Returns the error for commits that would lack a signature. */
export function unsignedError(message: string): GatewayError {
  return new GatewayError("INVALID_STATE", safeMessage(message), {
    details: [{ path: "/skipSigning", message: "must be true to continue without a signature" }],
  });
}

/** Signs commits with the user's own key and program. It runs outside of sandboxes, and only in repositories of the gateway. */
export class Signer {
  readonly #folder: string;
  readonly #settings: readonly Setting[];

  /** @param settings those of the user's git in the folder */
  constructor(folder: string, settings: readonly Setting[]) {
    this.#folder = folder;
    this.#settings = settings.filter(({ key }) => SIGNING_KEY.test(key));
  }

  /**
   * Creates a signed copy of a commit, with the same tree, people, dates and message.
   *
   * @param repository path of a bare repository that has the commit
   * @param parents by default those of the commit
   * @throws GatewayError INVALID_STATE
   */
  async sign(repository: string, commit: string, parents?: readonly string[]): Promise<string> {
    const raw = await Git.outside(repository, { GIT_DIR: repository }).bytes(["cat-file", "commit", commit]);
    const end = raw.includes("\n\n") ? raw.indexOf("\n\n") : raw.length;
    const header = raw.subarray(0, end).toString();
    const [encoding = "UTF-8"] = fieldsOf(header, "encoding");
    const settings = [...this.#trustedSettings(), ["i18n.commitEncoding", encoding], ["core.fsync", "objects"]];
    const git = new Git(asUser(OUTSIDE), repository, { GIT_DIR: repository, ...configVariables(settings), ...peopleOf(header) });
    const links = (parents ?? fieldsOf(header, "parent")).flatMap((parent) => ["-p", parent]);
    const signal = AbortSignal.timeout(SIGNING_MS);
    const { exitCode, output, lines } = await git
      .run(["commit-tree", "--gpg-sign", ...links, `${commit}^{tree}`], { input: raw.subarray(end + 2), signal })
      .catch((error: unknown) => {
        throw signal.aborted
          ? unsignedError(`Signing took longer than ${SIGNING_MS / 60_000} minutes. Unlock your key, and retry.`)
          : error;
      });
    if (exitCode === 0) return output.toString().trim();
    const reason = lines.filter((line) => !line.startsWith("[GNUPG:]")).join(" ");
    throw unsignedError(`Your git cannot sign the commit. A key with a passphrase has to be unlocked in its agent. ${reason}`);
  }

  /** Rejects a program that the working files contain or name, because an agent may have written them. */
  #trustedSettings(): string[][] {
    const folder = this.#folder;
    const isSsh = settingValue(this.#settings, "gpg.format") === "ssh";
    return this.#settings.map(({ key, value, file }) => {
      const isPath = value.includes("/") && !value.startsWith("~") && (isAbsolute(value) || !value.includes(" "));
      const isKeyFile = isSsh && key === "user.signingkey" && !/^(key::|ssh-|~|$)/.test(value);
      if (PROGRAM_KEY.test(key) && [file, ...(isPath ? [value] : [])].some((path) => workingPath(folder, path) !== null)) {
        throw unsignedError(
          `The gateway does not run ${key} from the repository's own files. Move the program and its setting out of them.`,
        );
      }
      return [key, isKeyFile || (isPath && key.endsWith(".program")) ? resolve(folder, value) : value];
    });
  }
}

/** Lists commits, each after its parents. @param revisions arguments of `git rev-list`; `excluded` may name missing objects */
export async function listCommits(git: Git, revisions: readonly string[], excluded: readonly string[]): Promise<ListedCommit[]> {
  const input = excluded.map((id) => `^${id}\n`).join("");
  const args = ["rev-list", "--header", "--reverse", "--topo-order", "--ignore-missing", "--stdin", ...revisions, "--"];
  const records = await git.records(args, { input });
  return records.map((record) => {
    const [header = ""] = record.split("\n\n", 1);
    const committer = peopleOf(header)["GIT_COMMITTER_EMAIL"] ?? "";
    return { id: header.slice(0, 40), parents: fieldsOf(header, "parent"), committer, isSigned: fieldsOf(header, "gpgsig").length > 0 };
  });
}

/** Returns the signed copies that a store has, by their originals. */
export async function signedCopies({ git, path }: CheckpointStore): Promise<Map<string, string>> {
  // In this order, because git writes the packed refs before it removes the others.
  if (![SIGNED_REFS, "packed-refs"].some((name) => existsSync(join(path, name)))) return new Map();
  const lines = await git.text(["for-each-ref", "--format=%(refname:lstrip=2) %(objectname)", SIGNED_REFS]);
  return new Map([...lines.matchAll(/^(\w+) (\w+)$/gm)].map(([, original = "", copy = ""]) => [original, copy]));
}

/**
 * Signs the unsigned commits of a committer, and those that build on them. A commit keeps its copy, so that a push after a failure or a
 * rewind continues the same history.
 *
 * @param commits see `listCommits`
 * @returns the copies by their originals
 */
export async function signCommits(
  signer: Signer,
  store: CheckpointStore,
  commits: readonly ListedCommit[],
  email: string | undefined,
): Promise<Map<string, string>> {
  const [stored, copies] = [await signedCopies(store), new Map<string, string>()];
  const copyOf = (id: string) => copies.get(id) ?? id;
  for (const { id, parents, committer, isSigned } of commits) {
    const isOwn = committer.toLowerCase() === email?.toLowerCase();
    if ((isSigned || !isOwn) && !parents.some((parent) => copies.has(parent))) continue;
    const [known, wanted] = [stored.get(id), parents.map(copyOf)];
    const fits = known !== undefined && (await store.git.text(["log", "-1", "--format=%P", known, "--"])) === wanted.join(" ");
    reportStep("Signing");
    const copy = fits ? known : await signer.sign(store.path, id, wanted);
    if (!fits) await store.git.bytes(["update-ref", SIGNED_REFS + id, copy]);
    copies.set(id, copy);
  }
  return copies;
}

function fieldsOf(header: string, name: string): string[] {
  return header.split("\n").flatMap((line) => (line.startsWith(`${name} `) ? line.slice(name.length + 1) : []));
}

/** Returns the variables that give a commit the author and the committer of another one. */
function peopleOf(header: string): Record<string, string> {
  const variables = ["author", "committer"].flatMap((role) => {
    const [, name = "", email = "", date = ""] = /^([^<]*)<([^>]*)> (.*)/.exec(fieldsOf(header, role)[0] ?? "") ?? [];
    return Object.entries({ NAME: name, EMAIL: email, DATE: `@${date}` }).map(([part, value]) => [
      `GIT_${role.toUpperCase()}_${part}`,
      value,
    ]);
  });
  return Object.fromEntries(variables);
}
