import { codePointLabel, markUnseen } from "../strings/unseen-characters.ts";

/** The fields of a `TrustRequest` that people read. */
interface ShownRequest {
  readonly files: readonly { readonly path: string; readonly lines: readonly string[]; readonly isShortened?: boolean }[];
  readonly moreFiles: number;
  readonly commands: readonly string[];
  readonly acceptance: { readonly isTrusted?: boolean };
}

/** A file, or another part of a request. Unseen characters are not marked yet. */
interface TrustSection {
  readonly title: string;
  readonly lines: readonly string[];
  /** Sentence about omitted content. */
  readonly omission?: string;
}

export const TRUST_INTRODUCTION = "These files can make an agent start programs, skip its questions or use another model.";

/** Returns a sentence on the reach of an acceptance. Pure. */
export function scopeText({ isTrusted }: ShownRequest["acceptance"]): string {
  return isTrusted
    ? "Accepting trusts the repository's own branches and git settings, for all agents and with later changes."
    : "Accepting covers only this version of the pull request.";
}

/** Returns the files and commands of a request. Pure. */
export function trustSections({ files, moreFiles, commands }: ShownRequest): TrustSection[] {
  const sections: TrustSection[] = files.map(({ path, lines, isShortened }) => ({
    // A line break would let a name pose as further files.
    title: path.replace(/[\r\n]/g, (character) => `[${codePointLabel(character)}]`),
    lines,
    ...(isShortened && lines.length > 0 && { omission: "Shortened. Read the file for the rest." }),
  }));
  if (moreFiles > 0) sections.push({ title: "Further files", lines: [], omission: `${moreFiles} more, not shown here.` });
  if (commands.length > 0) sections.push({ title: "Commands that run the fork's code without a sandbox", lines: commands });
  return sections;
}

/** Formats a request for a terminal. Pure. */
export function trustText(request: ShownRequest): string {
  const sections = trustSections(request).flatMap(({ title, lines, omission }) => [
    `  ${title}`,
    ...lines.flatMap((line) => line.split("\n")).map((line) => `    ${line}`),
    ...(omission === undefined ? [] : [`    (${omission})`]),
  ]);
  return markUnseen([...(request.files.length > 0 ? [TRUST_INTRODUCTION] : []), ...sections, scopeText(request.acceptance)].join("\n"));
}
