/* Decides whether a copy of `node_modules` can replace a set-up command. In doubt, it cannot. All functions are pure. */
import type { Environment } from "../../agents/process/process-environment.ts";
import { parsedRecord } from "../../core/util/json.ts";
import { isRecord } from "../../core/util/objects.ts";

const OPTION =
  /^--(no-(audit|fund|progress|package-lock)|(prefer-)?offline|ignore-scripts|legacy-peer-deps|(omit|include|loglevel)=\w+|silent)$/;
/** Files that npm reads, and those by which version managers choose it. */
const INPUT = /(^|\/)(package(-lock)?\.json|npm-shrinkwrap\.json|binding\.gyp|\.(npmrc|nvmrc|node-version|tool-versions)|\.?mise\.toml)$/;
/** Variables of npm, Node.js and the scripts of `SELF_CONTAINED`. The place of npm's cache and its notices have no effect on the result. */
const VARIABLE = /^(?!npm_config_(cache|update_notifier)$)(npm|node|esbuild|sharp|swc|biome)_/i;
const INSTALL_SCRIPT = /^(pre|post)?(install|prepare|dependencies)$|^prepublish$/;
/** Packages whose install scripts only choose a binary or print a notice. Others may read the project, or write git hooks or the home. */
const SELF_CONTAINED = [
  ...["esbuild", "fsevents", "sharp", "unrs-resolver", "@swc/core", "@parcel/watcher", "@biomejs/biome", "@tailwindcss/oxide"],
  ...["core-js", "core-js-pure", "protobufjs", "bufferutil", "utf-8-validate", "msgpackr-extract", "better-sqlite3"],
];

export function isPlainInstallation(command: string): boolean {
  const [program, action = "", ...options] = command.trim().split(/ +/);
  return program === "npm" && ["ci", "install", "i"].includes(action) && options.every((option) => OPTION.test(option));
}

export function isNpmInput(path: string): boolean {
  return INPUT.test(path);
}

/** Returns the variables that can change an installation. @param settings text of the `.npmrc` files, which can name further ones */
export function npmVariables(environment: Environment, settings: string): [string, string][] {
  return Object.entries(environment)
    .filter(([name]) => VARIABLE.test(name) || settings.includes(`{${name}`))
    .sort();
}

/**
 * Whether an installation has read only its inputs, and has written only `node_modules`.
 *
 * @param installed text of `node_modules/.package-lock.json`, in which npm lists what it has installed
 * @param inputs texts of the files for which `isNpmInput` holds, by path
 */
export function isSelfContained(installed: string, inputs: ReadonlyMap<string, string>): boolean {
  const isPassive = (folder: string) => {
    const manifest = parsedRecord(inputs.get(`${folder}package.json`) ?? "");
    // npm changes the permissions of the programs of a linked package.
    if (manifest === null || inputs.has(`${folder}binding.gyp`) || (folder !== "" && "bin" in manifest)) return false;
    return !Object.keys(manifest["scripts"] ?? {}).some((name) => INSTALL_SCRIPT.test(name));
  };
  const isCopyable = ([path, entry]: [string, unknown]) => {
    if (!isRecord(entry) || /^(git\+)?file:/.test(String(entry["resolved"]))) return false;
    if (entry["link"]) return isPassive(`${entry["resolved"]}/`);
    return !entry["hasInstallScript"] || SELF_CONTAINED.includes(String(entry["name"] ?? path.split("node_modules/").at(-1)));
  };
  const packages = parsedRecord(installed)?.["packages"];
  return isRecord(packages) && isPassive("") && Object.entries(packages).every(isCopyable);
}
