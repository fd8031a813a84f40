import { isEnabled, type Setting } from "../folders/user-git.ts";

/** Keys that decide the result of a commit or a merge, and start no program. */
export const PLAIN_SETTING =
  /^(core\.(autocrlf|eol)|merge\.(default|renormalize|conflictstyle|directoryrenames)|(merge|diff)\.rename(s|limit)|diff\.algorithm)$/;

/** Returns those settings for a session. A clone stores files as the user's git does, but never checks out CRLF for them. Pure. */
export function plainSettings(settings: readonly Setting[], isInPlace: boolean): Pick<Setting, "key" | "value">[] {
  const plain = settings.filter(({ key }) => PLAIN_SETTING.test(key));
  if (isInPlace) return plain;
  const lineEndings = isEnabled(settings, "core.autocrlf") ? [{ key: "core.autocrlf", value: "input" }] : [];
  return [...plain.filter(({ key }) => !key.startsWith("core.")), ...lineEndings];
}
