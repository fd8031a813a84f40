import { LIMITS } from "../../../generated/gateway/limits.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { ASSUMED_NAME } from "../../core/util/archive-names.ts";
import { invalidSkill, quoted, SKILL_FILE } from "./file-rules.ts";
import { readSkillFile, type SkillHeader } from "./skill-file.ts";

/** An uploaded file. */
export interface RawFile {
  /** Path as given by the client. */
  readonly path: string;
  readonly content: Buffer;
  readonly isExecutable: boolean;
  /** Whether the name in an archive was not Unicode. */
  readonly isNameAssumed?: boolean;
}

/** The files of a valid skill. */
export interface SkillFiles {
  readonly header: SkillHeader;
  /** Sorted by path, which is relative to the folder of the skill. */
  readonly files: readonly RawFile[];
}

const SCRIPT = Buffer.from("#!");

/**
 * Checks the files of a skill and moves them to the top, if they are in a folder. Pure.
 *
 * @param given all files with checked paths, without those of operating systems
 * @throws GatewayError INVALID_MESSAGE that names the problem and the remedy; FILE_TOO_LARGE
 */
export function skillFiles(given: readonly RawFile[]): SkillFiles {
  if (given.length > LIMITS.skillFiles) {
    throw invalidSkill(`The skill has ${given.length} files. It can have ${LIMITS.skillFiles}: leave out those that agents do not need.`);
  }
  const folder = folderOf(given.map(({ path }) => path));
  const files = given
    .map((file) => ({ ...file, path: folder === null ? file.path : file.path.slice(folder.length + 1) }))
    .sort((left, right) => (left.path < right.path ? -1 : 1));
  checkUnique(files.map(({ path }) => path));
  const skillFile = files.find(({ path }) => path === SKILL_FILE);
  if (skillFile === undefined) throw new Error(`The folder of a skill contains ${SKILL_FILE}.`);
  if (skillFile.content.length > LIMITS.skillTextBytes) {
    throw new GatewayError(
      "FILE_TOO_LARGE",
      `${SKILL_FILE} exceeds the maximum size of ${LIMITS.skillTextBytes} bytes. Move parts of it into other files.`,
    );
  }
  const { header, text } = readSkillFile(skillFile.content, folder);
  // The folder around the files is not kept, so its name does not matter.
  const [assumed, ...others] = files.filter(({ path, isNameAssumed }) => isNameAssumed && /\P{ASCII}/u.test(path));
  const more = others.length === 0 ? "" : ` and ${others.length} more`;
  const warning = assumed && `${quoted(assumed.path)}${more}: ${ASSUMED_NAME}`;
  return {
    header: warning === undefined ? header : { ...header, warnings: [...(header.warnings ?? []), warning] },
    files: files.map((file) => ({
      ...file,
      content: file === skillFile ? Buffer.from(text) : file.content,
      // Windows and browsers do not report which files can be run.
      isExecutable: file.isExecutable || file.content.subarray(0, SCRIPT.length).equals(SCRIPT),
    })),
  };
}

/** Returns the folder that contains all files; null if they are at the top. */
function folderOf(paths: readonly string[]): string | null {
  if (paths.includes(SKILL_FILE)) return null;
  const folders = new Set(paths.map((path) => path.slice(0, Math.max(0, path.indexOf("/")))));
  const [folder = ""] = folders;
  if (folders.size === 1 && paths.includes(`${folder}/${SKILL_FILE}`)) return folder;
  const found = paths.filter((path) => path.endsWith(`/${SKILL_FILE}`));
  const misspelt = paths.find((path) => /(^|\/)skill\.(md|txt|markdown)$/i.test(path));
  if (found.length > 1) throw invalidSkill(`The upload has ${found.length} skills. Upload the folder of each skill by itself.`);
  if (found[0] !== undefined) {
    throw invalidSkill(`The skill is in the folder ${quoted(found[0].slice(0, -SKILL_FILE.length - 1))}. Upload only this folder.`);
  }
  if (misspelt !== undefined) throw invalidSkill(`Rename the file ${quoted(misspelt)} to ${SKILL_FILE}.`);
  throw invalidSkill(
    `The skill has no ${SKILL_FILE}. Add this file, with the name, description and instructions of the skill, to its folder.`,
  );
}

/** Checks that no two files have the same path, also on systems that do not distinguish upper and lower case. */
function checkUnique(paths: readonly string[]): void {
  const files = new Set<string>();
  for (const path of paths) {
    const folded = path.toLowerCase();
    if (files.has(folded)) throw invalidSkill(`The skill has the file ${quoted(path)} twice. Remove or rename one of them.`);
    files.add(folded);
  }
  for (const path of paths) {
    for (let at = path.indexOf("/"); at > 0; at = path.indexOf("/", at + 1)) {
      const folder = path.slice(0, at);
      if (files.has(folder.toLowerCase())) throw invalidSkill(`${quoted(folder)} is both a file and a folder. Rename one of them.`);
    }
  }
}
