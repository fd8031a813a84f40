import { hash, randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readdir, rename } from "node:fs/promises";
import { homedir, uptime } from "node:os";
import { basename, join } from "node:path";
import { readHomeFile } from "../../agents/home/home-files.ts";
import { type CacheOwner, PackageCaches, SAVED_SETUP_MS } from "../../agents/home/package-caches.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { namesIn, nullIfAbsent, readIfExists } from "../../core/util/files.ts";
import { readInside, withEntry } from "../../files/workspace/workspace-path.ts";
import type { StartingSession } from "../../sessions/agent/launch-settings.ts";
import { sessionBase } from "../../sessions/git/session-base.ts";
import { listWorkspace } from "../../sessions/reduction/rebuildable.ts";
import { isReviewer, isUntrusted } from "../../sessions/session-kinds.ts";
import { isNpmInput, isPlainInstallation, isSelfContained, npmVariables } from "./npm-installation.ts";
import { type CommandPlace, type RepositoryCommand, runCommand } from "./run-command.ts";
import { SetupOutput } from "./setup-output.ts";
import { copyTree, lacksText, removeIdleTree } from "./tree-programs.ts";

export interface SetupPlace extends CommandPlace, Pick<StartingSession, "tenantId" | "session"> {
  readonly layout: Layout;
}

/** Maximum size of all inputs of an installation. */
const MAX_INPUT_BYTES = 16 * 1024 * 1024;
/** It runs where npm would, because a sandbox or a version manager can have another Node.js than the gateway. */
const PLATFORM = "node --version && uname -sm";

/**
 * The saved result of a plain installation, for one set-up. A person has one for each repository, in a cache that no sandbox contains. It
 * gets its name, `KEY_SCOPE_TIME`, only when it is complete, and loses it before its removal. No method rejects.
 */
export class SavedSetup {
  readonly #place: SetupPlace;
  readonly #setup: RepositoryCommand;
  readonly #caches: PackageCaches;
  readonly #owner: CacheOwner;
  readonly #folder: string;
  /** As with package caches, a session with personal keys uses nothing of a session that other members can direct. */
  readonly #scope: "personal" | "shared";
  #platform = "";
  /** Hash of all that decides the result. Set if the workspace had no dependencies before the command. */
  #key: string | undefined;

  constructor(place: SetupPlace, setup: RepositoryCommand) {
    const { layout, tenantId, session, launchSettings } = place;
    this.#place = place;
    this.#setup = setup;
    this.#caches = new PackageCaches(layout, Date.now);
    this.#owner = { setupOf: [session.createdBy, basename(sessionBase(layout, tenantId, session)?.mirror ?? session.id)] };
    this.#folder = this.#caches.pathOf(tenantId, this.#owner);
    this.#scope = launchSettings.isPersonal || launchSettings.hasConnections ? "personal" : "shared";
  }

  /** Copies the saved result into the workspace. Returns false if the command has to run. */
  async restore(): Promise<boolean> {
    const { workspace, session } = this.#place;
    if (!isPlainInstallation(this.#setup.command) || isUntrusted(session)) return false;
    return this.#attempt(async (staging) => {
      const output = new SetupOutput();
      if ((await runCommand(this.#place, { ...this.#setup, command: PLATFORM, output })).exitCode !== 0) return false;
      this.#platform = output.tail;
      const { key, folders } = await this.#examine();
      if (folders.length > 0) return false;
      this.#key = key;
      const saved = await this.#find();
      if (saved === undefined) return false;
      await copyTree(saved, staging, this.#setup.signal);
      if (!existsSync(saved)) return false;
      for (const name of await readdir(staging)) {
        const moved = await withEntry(workspace, decodeURIComponent(name), { follows: "none" }, ({ location }) =>
          rename(join(staging, name), location),
        );
        if (moved === null) return false;
      }
      this.#setup.output.add("Copied node_modules from an earlier run of this command with the same dependencies.\n");
      return true;
    });
  }

  /** Saves the result of a command that has succeeded after `restore`. @param isUntouched whether no agent or terminal has worked here */
  async save(isUntouched: () => boolean): Promise<void> {
    const [{ tenantId, session, workspace }, { signal }] = [this.#place, this.#setup];
    if (this.#key === undefined || session.source?.pullRequest !== undefined || isReviewer(session) || !isUntouched()) return;
    await this.#attempt(async (staging) => {
      const { key, inputs, folders } = await this.#examine();
      const installed = await readInside(workspace, "node_modules/.package-lock.json", MAX_INPUT_BYTES);
      if (key !== this.#key || !isSelfContained(installed?.toString() ?? "", inputs) || (await this.#find())) return false;
      const earlier = await readdir(await this.#caches.open(tenantId, this.#owner));
      await mkdir(staging);
      for (const folder of folders) await copyTree(join(workspace, folder), join(staging, encodeURIComponent(folder)), signal);
      // The paths of the workspace and the home contain the session's ID.
      if (!(await lacksText(staging, session.id, signal)) || !isUntouched() || (await this.#find())) return false;
      await rename(staging, join(this.#folder, `${key}_${this.#scope}_${Date.now()}`));
      for (const name of earlier) {
        await rename(join(this.#folder, name), staging).catch(nullIfAbsent);
        await removeIdleTree(staging);
      }
      return true;
    });
  }

  async #find(): Promise<string | undefined> {
    // The files are not synced, so a crash of the machine can damage them.
    const oldest = Date.now() - Math.min(SAVED_SETUP_MS, uptime() * 1000);
    const found = (await namesIn(this.#folder)).find((name) => {
      const [key, scope, time] = name.split("_");
      return key === this.#key && (scope === this.#scope || scope === "personal") && Number(time) > oldest;
    });
    return found && join(this.#folder, found);
  }

  async #examine(): Promise<{ key: string; inputs: Map<string, string>; folders: string[] }> {
    const { workspace, launchSettings } = this.#place;
    const { home, environment, isolation } = launchSettings;
    const { files, folders } = await listWorkspace(workspace, 0);
    const inputs = new Map<string, string>();
    let left = MAX_INPUT_BYTES;
    for (const path of files.filter(isNpmInput).sort()) {
      const content = await readInside(workspace, path, left);
      if (content === null) throw new Error("An input of npm is unreadable or too large.");
      inputs.set(path, content.toString());
      left -= content.length;
    }
    const settings = await (home && isolation
      ? readHomeFile(home.path, ".npmrc")
      : readIfExists(join(environment["HOME"] ?? homedir(), ".npmrc")));
    const variables = npmVariables(environment, [settings, inputs.get(".npmrc")].join());
    // npm omits an optional package whose host it cannot reach.
    const sandbox = [isolation?.launcher, isolation?.hosts, isolation?.sessionHosts];
    const key = hash("sha256", JSON.stringify([this.#setup.command, this.#platform, [...inputs], settings, variables, sandbox]));
    return { key, inputs, folders: folders.filter((path) => basename(path) === "node_modules") };
  }

  /** Calls a function with a temporary path in the cache. Returns false if it fails. */
  async #attempt(work: (staging: string) => Promise<boolean>): Promise<boolean> {
    const staging = join(this.#folder, randomUUID());
    return work(staging)
      .finally(() => existsSync(staging) && removeIdleTree(staging))
      .catch((error: unknown) => {
        this.#place.logger.info({ error }, "sharing a set-up failed");
        return false;
      });
  }
}
