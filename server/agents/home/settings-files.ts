import { isDeepStrictEqual } from "node:util";
import { isRecord } from "../../core/util/is-record.ts";
import type { HomeFile } from "../process/isolation.ts";
import { readHomeFile, writeHomeFile } from "./home-files.ts";
import type { SignInFields } from "./home-plan.ts";
import { parseSettings } from "./parse-settings.ts";

type Fields = Record<string, unknown>;

/**
 * Copies a file of settings into a home. Changes never go back. Returns false if the original does not exist.
 *
 * @param replacements texts to replace. One whose result is there already is skipped, so that no key occurs twice.
 */
export async function copySettings(
  home: string,
  { path, source }: HomeFile,
  replacements: readonly (readonly [from: string, to: string])[] = [],
): Promise<boolean> {
  const text = await readHomeFile(source.folder, source.path);
  if (text === null) return false;
  const replaced = replacements.reduce((copy, [from, to]) => (copy.includes(to) ? copy : copy.replaceAll(from, () => to)), text);
  await writeHomeFile(home, path, replaced);
  return true;
}

/** Sets the fields of a file that belong to a sign-in, and removes those that the session's sign-in lacks. */
export async function copySignInFields(home: string, { path, fields, source }: SignInFields): Promise<void> {
  const before = await recordIn(await readHomeFile(home, path));
  const original = source === undefined ? {} : await recordIn(await readHomeFile(source.folder, source.path));
  const after = fields.reduce((record, field) => withField(record, original, field.split(".")), before);
  if (!isDeepStrictEqual(before, after)) await writeHomeFile(home, path, JSON.stringify(after, null, 2));
}

function withField(record: Fields, original: unknown, [name = "", ...deeper]: readonly string[]): Fields {
  const { [name]: present, ...others } = record;
  const wanted = isRecord(original) ? original[name] : undefined;
  if (deeper.length === 0) return wanted === undefined ? others : { ...others, [name]: wanted };
  const inner = withField(isRecord(present) ? present : {}, wanted, deeper);
  return present === undefined && Object.keys(inner).length === 0 ? others : { ...others, [name]: inner };
}

async function recordIn(text: string | null): Promise<Fields> {
  return (await parseSettings(text ?? "")) ?? {};
}
