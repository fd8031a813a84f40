import { hash } from "node:crypto";
import { type FSWatcher, unwatchFile, watch, watchFile } from "node:fs";
import { basename, dirname, join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { KNOWN_HOMES } from "../known-agents.ts";
import type { PrivateHome, SignInFile } from "../process/isolation.ts";
import type { Sandbox } from "../process/sandbox.ts";
import type { AgentContext } from "../runtime/agent-runtime.ts";
import { readHomeFile, removeFromHome, writeHomeFile } from "./home-files.ts";
import { RefreshLock } from "./refresh-lock.ts";
import { expiresSoon, expiryOf, hasLostTokens, hasTokens, secretsOfSignIn, withRefreshedTokens } from "./refreshed-tokens.ts";

/** Interval in which the files are compared, in ms. The shared folder of a cluster reports no changes of other machines. */
const POLL_MS = 1_000;
const LOCK_POLL_MS = 100;
/** Time in which the session that has used a refresh token first is expected to store the new one, in ms. */
const ARRIVAL_MS = 3_000;

/** The copies that were opened last, by home. An agent whose start was abandoned can exit after the next one has started. */
const latest = new Map<string, SignInCopies>();

/** Returns the path of the file with the hash of the original from which a copy was made. Only a session that had the original knows it. */
const originOf = (path: string) => `${path}.origin`;
const digestOf = (text: string) => hash("sha256", text);

/**
 * Copies of sign-in files in a private home, while its programs run. Only the agent's program refreshes tokens, and a provider accepts each
 * refresh token only once. So new tokens go back to the original at once, and from there to the other sessions of its owner. A mount or a
 * symlink would not do: agents replace the file by a rename.
 */
export class SignInCopies {
  readonly #home: string;
  readonly #files: readonly SignInFile[];
  readonly #onError: (error: unknown) => void;
  readonly #onSecrets: (secrets: readonly string[]) => void;
  /** Text of each original at the last comparison, by the path of its copy. */
  readonly #known = new Map<string, string>();
  readonly #watchers = new Map<string, FSWatcher>();
  readonly #changed = () => this.#enqueue(() => this.#compareAll());
  #queue: Promise<void> = Promise.resolve();
  #isOpen = false;
  #hasLock = false;
  #hasNewer = false;

  /** @param onSecrets receives the tokens of each version of a file */
  constructor(home: string, files: readonly SignInFile[], onError: (error: unknown) => void, onSecrets = (_: readonly string[]) => {}) {
    this.#home = home;
    this.#files = files;
    this.#onError = onError;
    this.#onSecrets = onSecrets;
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
      for (const path of this.#files.flatMap((file) => this.#placesOf(file))) {
        watchFile(path, { interval: POLL_MS, persistent: false }, this.#changed);
      }
      for (const file of this.#files) await this.#recover(file).catch(this.#onError);
      await this.#removeAll();
      await this.#compareAll();
    });
  }

  /** Stores refreshed tokens, and removes all keys and sign-ins from the home. Never rejects. */
  close(): Promise<void> {
    return this.#enqueue(async () => {
      if (!this.#isOpen) return;
      for (const path of this.#files.flatMap((file) => this.#placesOf(file))) unwatchFile(path, this.#changed);
      await this.#compareAll();
      this.#isOpen = false;
      for (const watcher of this.#watchers.values()) watcher.close();
      this.#watchers.clear();
      if (latest.get(this.#home) !== this) return;
      latest.delete(this.#home);
      await this.#removeAll();
    });
  }

  /** See `Sandbox.withFreshSignIn`. */
  async withFreshSignIn<T>(work: () => Promise<T>): Promise<T> {
    const lock = await this.#awaitRefresh().catch(this.#onError);
    // The former holder may have refreshed since the last comparison.
    if (lock) await this.#changed();
    this.#hasNewer = false;
    if (!lock) return work();
    return work().finally(async () => {
      await this.#changed();
      await lock.release().catch(this.#onError);
      this.#hasLock = false;
    });
  }

  /** See `Sandbox.hasNewerSignIn`. */
  async hasNewerSignIn(): Promise<boolean> {
    const canArrive = this.#files.some(({ path }) => expiryOf(this.#known.get(path) ?? "") !== undefined);
    for (let left = canArrive ? ARRIVAL_MS : 0; left > 0 && !this.#hasNewer; left -= LOCK_POLL_MS) await delay(LOCK_POLL_MS);
    await this.#changed();
    return this.#hasNewer;
  }

  /** Waits while another session refreshes tokens that expire soon. Returns the lock if this session is to refresh them. */
  async #awaitRefresh(): Promise<RefreshLock | undefined> {
    for (; ; await delay(LOCK_POLL_MS)) {
      await this.#changed();
      if (this.#hasLock || !this.#isOpen) return;
      const due = this.#files.find(({ path, isOwn }) => isOwn && expiresSoon(this.#known.get(path) ?? "", Date.now()));
      if (due === undefined) return;
      const lock = new RefreshLock(due.source);
      const state = await lock.take();
      if (state === "expired") return;
      if (state === "busy") continue;
      this.#hasLock = true;
      return lock;
    }
  }

  #placesOf({ path, source }: SignInFile): string[] {
    return [join(this.#home, path), join(source.folder, source.path)];
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    this.#queue = this.#queue.then(work).catch(this.#onError);
    return this.#queue;
  }

  /** Stores the tokens that an agent has refreshed after its agent host was killed, unless the original has changed since. */
  async #recover(file: SignInFile): Promise<void> {
    const origin = await readHomeFile(this.#home, originOf(file.path));
    const original = origin === null ? null : await readHomeFile(file.source.folder, file.source.path);
    if (original === null || origin !== digestOf(original)) return;
    this.#known.set(file.path, original);
    await this.#compare(file);
  }

  /** An agent that has stored a key would prefer it to the one in its environment. */
  async #removeAll(): Promise<void> {
    this.#known.clear();
    const own = this.#files.flatMap(({ path }) => [path, originOf(path)]);
    const paths = new Set([...KNOWN_HOMES.flatMap(({ signIn }) => signIn), ...own]);
    await Promise.all([...paths].map((path) => removeFromHome(this.#home, path).catch(this.#onError)));
  }

  async #compareAll(): Promise<void> {
    if (!this.#isOpen || latest.get(this.#home) !== this) return;
    for (const file of this.#files) await this.#compare(file).catch(this.#onError);
  }

  async #compare(file: SignInFile): Promise<void> {
    const { path, source, isOwn } = file;
    const original = await readHomeFile(source.folder, source.path);
    // The operator may have replaced a key by their subscription.
    if (original === null || (!isOwn && hasTokens(original))) {
      if (this.#known.delete(path)) await removeFromHome(this.#home, path);
      return;
    }
    // An empty original is being written.
    if (original === "") return;
    const [known, copy] = [this.#known.get(path), (await readHomeFile(this.#home, path)) ?? ""];
    const current = isOwn && known !== undefined ? withRefreshedTokens(original, copy, known) : original;
    if (current !== known) this.#onSecrets(secretsOfSignIn(current));
    if (current !== original) await writeHomeFile(source.folder, source.path, current);
    if (original !== known || hasLostTokens(copy, current)) await writeHomeFile(this.#home, path, current);
    this.#known.set(path, current);
    if (known !== undefined && original !== known) this.#hasNewer = true;
    if (current === known || !isOwn) return;
    await writeHomeFile(this.#home, originOf(path), digestOf(current));
    for (const place of this.#placesOf(file)) this.#watch(place);
  }

  /** Watches the folder, because the file is replaced by a rename. */
  #watch(path: string): void {
    if (this.#watchers.has(path)) return;
    const changed = (_event: string, name: string | null) => name === basename(path) && void this.#changed();
    this.#watchers.set(path, watch(dirname(path), { persistent: false }, changed).on("error", this.#onError));
  }
}

/** Returns a sandbox whose home has its sign-in files from the first program until it is closed. */
export function withSignIns(
  sandbox: Sandbox,
  home: PrivateHome | undefined,
  { warn, onSecrets }: { readonly warn: AgentContext["warn"]; readonly onSecrets?: (secrets: readonly string[]) => void },
): Sandbox {
  if (home?.signIns === undefined) return sandbox;
  const onError = (error: unknown) => warn("updating a sign-in failed", { reason: String(error) });
  const copies = new SignInCopies(home.path, home.signIns, onError, onSecrets);
  let wasClosed = false;
  return {
    start: (command) => copies.open().then(() => sandbox.start(command)),
    withFreshSignIn(work) {
      // A late request must not bring the files back.
      if (!wasClosed) void copies.open();
      return copies.withFreshSignIn(work);
    },
    hasNewerSignIn: () => copies.hasNewerSignIn(),
    adaptServer: (server) => sandbox.adaptServer?.(server) ?? server,
    processes: (variable) => sandbox.processes(variable),
    ...(sandbox.noteProcesses && { noteProcesses: sandbox.noteProcesses.bind(sandbox) }),
    signal: (ids, signal) => sandbox.signal(ids, signal),
    async close() {
      wasClosed = true;
      // A program whose start waits for the files must not outlive this call.
      await copies.settled;
      await sandbox.close();
      await copies.close();
    },
  };
}
