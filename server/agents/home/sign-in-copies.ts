import { unwatchFile, watchFile } from "node:fs";
import { join } from "node:path";
import { KNOWN_HOMES } from "../known-agents.ts";
import type { PrivateHome, SignInFile } from "../process/isolation.ts";
import type { Sandbox } from "../process/sandbox.ts";
import type { AgentContext } from "../runtime/agent-runtime.ts";
import { readHomeFile, removeFromHome, writeHomeFile } from "./home-files.ts";
import { refreshSignIn } from "./refresh-sign-in.ts";
import { withRefreshedTokens } from "./refreshed-tokens.ts";
import { hasAccessToken, TOKEN_GRANTS, withoutRefreshToken } from "./token-grants.ts";

/** Interval in which the files are compared, in ms. Polling also works on the shared folder of a cluster. */
const POLL_MS = 1_000;
/** Interval in which shared sign-ins are checked for their expiry, in ms. */
const REFRESH_MS = 60_000;

/** The copies that were opened last, by home. An agent whose start was abandoned can exit after the next one has started. */
const latest = new Map<string, SignInCopies>();

/**
 * Copies of sign-in files in a private home, while its programs run. They follow their originals, because a provider accepts each refresh
 * token only once. The session refreshes its own sign-in, and the gateway a shared one, to which nothing of a copy may go back: it could
 * have the tokens of another account. A mount or a symlink would not do: agents replace the file by a rename.
 */
export class SignInCopies {
  readonly #home: string;
  readonly #files: readonly SignInFile[];
  readonly #onError: (error: unknown) => void;
  /** Text of each original at the last comparison, by the path of its copy. */
  readonly #known = new Map<string, string>();
  readonly #changed = () => void this.#enqueue(() => this.#compareAll());
  #queue: Promise<void> = Promise.resolve();
  #isOpen = false;
  #timer: NodeJS.Timeout | undefined;

  constructor(home: string, files: readonly SignInFile[], onError: (error: unknown) => void) {
    this.#home = home;
    this.#files = files;
    this.#onError = onError;
  }

  /** Resolves when earlier calls have completed. */
  get settled(): Promise<void> {
    return this.#queue;
  }

  /** Replaces the keys and sign-ins in the home by the current ones. No-op if it is open. Never rejects. */
  open(): Promise<void> {
    return this.#enqueue(async () => {
      if (this.#isOpen) return;
      this.#isOpen = true;
      latest.set(this.#home, this);
      for (const path of this.#watched) watchFile(path, { interval: POLL_MS, persistent: false }, this.#changed);
      await this.#removeAll();
      await this.#refreshShared();
    });
  }

  /** Stores refreshed tokens, and removes all keys and sign-ins from the home. Never rejects. */
  close(): Promise<void> {
    return this.#enqueue(async () => {
      if (!this.#isOpen) return;
      clearTimeout(this.#timer);
      for (const path of this.#watched) unwatchFile(path, this.#changed);
      await this.#compareAll();
      this.#isOpen = false;
      if (latest.get(this.#home) !== this) return;
      latest.delete(this.#home);
      await this.#removeAll();
    });
  }

  get #watched(): string[] {
    return this.#files.flatMap(({ path, source }) => [join(this.#home, path), join(source.folder, source.path)]);
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    this.#queue = this.#queue.then(work).catch(this.#onError);
    return this.#queue;
  }

  /** An agent that has stored a key would prefer it to the one in its environment. */
  async #removeAll(): Promise<void> {
    this.#known.clear();
    const paths = new Set([...KNOWN_HOMES.flatMap(({ signIn }) => signIn), ...this.#files.map(({ path }) => path)]);
    await Promise.all([...paths].map((path) => removeFromHome(this.#home, path).catch(this.#onError)));
  }

  async #refreshShared(): Promise<void> {
    if (!this.#isOpen) return;
    for (const file of this.#files) if (!file.isOwn && !file.isKeptFresh) await refreshSignIn(file).catch(this.#onError);
    await this.#compareAll();
    this.#timer = setTimeout(() => void this.#enqueue(() => this.#refreshShared()), REFRESH_MS).unref();
  }

  async #compareAll(): Promise<void> {
    if (!this.#isOpen || latest.get(this.#home) !== this) return;
    for (const file of this.#files) await this.#compare(file).catch(this.#onError);
  }

  async #compare({ path, source, isOwn }: SignInFile): Promise<void> {
    const original = await readHomeFile(source.folder, source.path);
    if (original === null) {
      if (this.#known.delete(path)) await removeFromHome(this.#home, path);
      return;
    }
    // An empty original is being written.
    if (original === "") return;
    const grant = isOwn ? undefined : TOKEN_GRANTS.get(path);
    const copy = (await readHomeFile(this.#home, path)) ?? "";
    const isEmptied = grant !== undefined && hasAccessToken(grant, original) && !hasAccessToken(grant, copy);
    if (original !== this.#known.get(path) || isEmptied) {
      await writeHomeFile(this.#home, path, grant === undefined ? original : withoutRefreshToken(grant, original));
      this.#known.set(path, original);
    } else if (isOwn) {
      const refreshed = withRefreshedTokens(original, copy);
      if (refreshed !== original) await writeHomeFile(source.folder, source.path, refreshed);
      this.#known.set(path, refreshed);
    }
  }
}

/** Returns a sandbox whose home has its sign-in files from the first program until it is closed. */
export function withSignIns(sandbox: Sandbox, home: PrivateHome | undefined, warn: AgentContext["warn"]): Sandbox {
  if (home?.signIns === undefined) return sandbox;
  const copies = new SignInCopies(home.path, home.signIns, (error) => warn("updating a sign-in failed", { reason: String(error) }));
  return {
    start: (command) => copies.open().then(() => sandbox.start(command)),
    adaptServer: (server) => sandbox.adaptServer?.(server) ?? server,
    processes: (variable) => sandbox.processes(variable),
    signal: (ids, signal) => sandbox.signal(ids, signal),
    async close() {
      // A program whose start waits for the files must not outlive this call.
      await copies.settled;
      await sandbox.close();
      await copies.close();
    },
  };
}
