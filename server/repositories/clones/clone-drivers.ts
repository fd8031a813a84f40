import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { pathText } from "../../core/util/byte-path.ts";
import { statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { readInside } from "../../files/workspace/workspace-path.ts";
import type { LaunchSettingsSource } from "../../sessions/agent/launch-settings.ts";
import { configText, type Drivers, linkKeys, NO_DRIVERS, runsFilter, USED_FILTERS, withDrivers } from "../../sessions/git/drivers.ts";
import { configVariables, type Git } from "../../sessions/git/git.ts";
import type { GitPlace } from "../../sessions/git/git-sandboxes.ts";
import { fields, filteredFiles, joined, openWorkTree, updateIndex } from "../../sessions/git/work-tree.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { blobId, FilterRun, failureIn, NOT_FOUND } from "../drivers/filter-run.ts";
import { missingFilter, readText, type SessionDrivers } from "../drivers/session-drivers.ts";
import { passiveGit } from "../git-commands.ts";
import { CONVENTIONS, includeConfig } from "./clone-config.ts";
import { LFS_FILTER } from "./large-files.ts";

export interface CloneDriversOptions extends Pick<ModuleContext, "storage" | "logger">, Pick<SessionParts, "git"> {
  readonly drivers: Pick<SessionDrivers, "of">;
  readonly devMode: boolean;
}

/** File of `CONVENTIONS` with the drivers for the git of a clone. Backups and exports leave it out. */
const FILE = "drivers";

/** Lets clones follow the drivers of the user's git, which change with their settings and their consent. */
export class CloneDrivers {
  readonly #options: CloneDriversOptions;

  constructor(options: CloneDriversOptions) {
    this.#options = options;
  }

  /** Lets the git of an agent, a terminal or a test run use the drivers. */
  readonly provide: LaunchSettingsSource = async ({ tenantId, session }, { isolation }) =>
    this.#options.devMode ? { isolation: withDrivers(isolation, await this.update(tenantId, session)) } : {};

  /** Brings a clone up to date, and returns its drivers. A damaged clone stays as it is, so that its agent can repair it. */
  async update(tenantId: string, session: SessionRecord): Promise<Drivers> {
    const { storage, git, logger } = this.#options;
    const [drivers, workspace] = [await this.#options.drivers.of(tenantId, session), storage.layout.workspace(session.id)];
    try {
      if (session.source === null || !(await statWorkspaceEntry(workspace, ".git/config"))?.isFile()) return drivers;
      if ((await readText(workspace, `${CONVENTIONS}/${FILE}`)) === cloneConfig(drivers, [])) return drivers;
      const signal = AbortSignal.timeout(LIMITS.checkpointTimeout);
      await git.checkpoints.between(tenantId, session, async (place) =>
        addDrivers(place, await namedFilters(passiveGit(place), workspace, drivers, signal), [], signal),
      );
    } catch (error) {
      logger.warn({ sessionId: session.id, error }, "giving a clone the filters of git failed");
    }
    return drivers;
  }
}

/** Returns the filters that the attributes of a clone or of its user name. */
export async function namedFilters(git: Git, root: string, drivers: Drivers, signal: AbortSignal): Promise<string[]> {
  const texts = [drivers.globalAttributes, drivers.localAttributes];
  for (const path of await git.records(["ls-files", "-z", "--", ":(glob)**/.gitattributes"], { signal }))
    texts.push(await readText(root, path));
  const rules = texts.join("\n").replace(/^\s*#.*/gm, "");
  return [...new Set(rules.match(/(?<=\sfilter=)\S+/g))];
}

/**
 * Gives the git of a clone the drivers of its place, and lets the filters write the files that were checked out without them.
 *
 * @param filters see `namedFilters`
 * @returns sentences about the filters that cannot run
 */
export async function addDrivers(
  place: GitPlace,
  filters: readonly string[],
  unneeded: readonly string[],
  signal: AbortSignal,
): Promise<string[]> {
  const { workspace, drivers = NO_DRIVERS } = place;
  const running = filters.filter((name) => runsFilter(drivers, name));
  const problems = new Map<string, string>();
  // `addLargeFiles` reports on Git LFS.
  for (const name of filters.filter((each) => each !== "lfs")) {
    const problem = running.includes(name) ? await checkOut(place, name, signal) : missingFilter(drivers, name, unneeded);
    if (problem !== null) problems.set(name, problem);
  }
  if (running.length > 0) {
    const used = new Set([...(await readText(workspace, USED_FILTERS)).split("\n"), ...running]);
    await writeWorkspaceFile(workspace, USED_FILTERS, [...used].join("\n").trimStart());
  }
  if (drivers.keys !== null) await linkKeys(workspace, ".git", drivers.keys);
  const text = cloneConfig(
    drivers,
    [...problems.keys()].filter((name) => running.includes(name)),
  );
  if (text !== (await readText(workspace, `${CONVENTIONS}/${FILE}`))) await includeConfig(workspace, FILE, text);
  return [...problems].map(
    ([name, problem]) => `The git filter ${name} cannot run, so changes to its files cannot be committed. ${problem}`,
  );
}

/** Returns the content of `FILE`. Pure. @param failing filters that must not be required, or even `git status` would fail */
function cloneConfig({ settings, hasLfs, keys }: Drivers, failing: readonly string[]): string {
  const lfs = hasLfs ? Object.entries(LFS_FILTER).map(([name, value]) => ({ key: `filter.lfs.${name}`, value })) : [];
  const optional = failing.map((name) => ({ key: `filter.${name}.required`, value: "false" }));
  return (keys === null ? "" : "# With the keys of git-crypt.\n") + configText([...lfs, ...settings, ...optional]);
}

/** Checks out the files of a filter again that have the bytes of their objects. Returns why the filter fails; null if it works. */
async function checkOut(place: GitPlace, name: string, signal: AbortSignal): Promise<string | null> {
  const { workspace } = place;
  const git = (await openWorkTree(place)).with({ GIT_INDEX_FILE: join(workspace, ".git/index") });
  const pathOf = (entry: string) => entry.slice(entry.indexOf("\t") + 1);
  const read = (entry: string) => readInside(workspace, pathText(pathOf(entry)), LIMITS.checkpointFileBytes).catch(() => null);
  const all = (await filteredFiles(git, ["--stage"], signal)).filter((entry) => /^100\d+ \w+ 0\t/.test(entry));
  const attributes = fields(await git.bytes(["check-attr", "-z", "--stdin", "filter"], { input: joined(all.map(pathOf)), signal }));
  const own = all.filter((_, index) => attributes[3 * index + 2] === name);
  const unwritten: string[] = [];
  const unfiltered = git.with(configVariables(["clean", "process"].map((step) => [`filter.${name}.${step}`, ""])));
  const converted = await convertedPaths(git, own.map(pathOf), signal);
  for (const entry of own) {
    const [content, path] = [await read(entry), pathOf(entry)];
    if (content === null) continue;
    const ids = [blobId(content)];
    if (converted.has(path)) {
      const { output } = await unfiltered.run(["hash-object", `--path=${pathText(path)}`, "--stdin"], { input: content, signal });
      ids.push(output.toString().trim());
    }
    if (ids.includes(entry.split(" ")[1] ?? "")) unwritten.push(entry);
  }
  // Git skips a file whose entry still has its time.
  await updateIndex(git, ["--index-info"], unwritten, signal);
  const input = joined(unwritten.map(pathOf));
  const { exitCode, lines } = await git.run(["checkout-index", "--force", "--index", "-z", "--stdin"], { input, signal });
  if (exitCode !== 0 || lines.some((line) => /^error: .*external filter/.test(line))) return failureIn(lines);
  const [sample] = own;
  const run = await FilterRun.open(place, name, signal);
  const content = sample === undefined ? null : await read(sample);
  if ((await run.clean(pathText(pathOf(sample ?? "sample")), content ?? Buffer.alloc(0))) !== null) return null;
  // A filter may reject an empty file.
  return content !== null || run.failure === NOT_FOUND ? run.failure : null;
}

/** Returns those of some paths whose bytes git changes during a checkout, even without their filter. */
async function convertedPaths(git: Git, paths: readonly string[], signal: AbortSignal): Promise<Set<string>> {
  const args = ["check-attr", "-z", "--stdin", "eol", "ident", "working-tree-encoding"];
  const found = fields(await git.bytes(args, { input: joined(paths), signal }));
  return new Set(found.filter((_, at) => at % 3 === 0 && !/^(unspecified|unset|lf)$/.test(found[at + 2] ?? "")));
}
