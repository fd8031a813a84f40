/** Word characters, including accented Latin letters. Excludes scripts without spaces between words, where a path may follow a letter. */
const WORD = String.raw`[\w\u00c0-\u024f]`;
/** Characters of a path. Excludes brackets, bars and colons, which more often delimit a path than belong to it. */
const PART = String.raw`[^\s"'\x60<>()[\]{}|:]`;
/** Last character of a path. Excludes punctuation marks. */
const LAST = String.raw`[^\s"'\x60<>()[\]{}|:.,;!?*\u2026]`;
const REST = `(?:${PART}*${LAST})?`;

/** The end of a closing tag, such as "</div>". */
const TAG_END = String.raw`(?<=<)/[\w.-]{1,64}>`;
/** Absolute path. Excludes slashes between words ("and/or"), relative paths ("./here", "../there") and closing tags. */
const ROOT = String.raw`(?!${TAG_END})(?<!${WORD}|/)(?<!(?:^|[^\w.])\.{1,2})/+[\p{L}\p{N}_.@~$-]`;
const HOME = String.raw`(?<!${WORD})~(?:[A-Za-z_][\w.-]*)?[\\/]`;
const DRIVE = String.raw`(?<![A-Za-z0-9])[A-Za-z]:[\\/]`;
/** Windows paths may contain spaces. A word belongs to the path if a backslash follows within a few words. */
const WINDOWS_REST = String.raw`(?:(?:[^\s"'\x60<>|]| (?=(?:[^\s\\/:]+ ){0,2}[^\s\\/:]+\\))*[^\s"'\x60<>|.,;:!?*)\]}\u2026])?`;

const URL_ELSEWHERE = String.raw`(?<=[\w\]])://(?:\[[\da-fA-F:.]+\]|[\p{L}\p{N}_%.~@-])[^\s"'\x60<>()[\]{}|,;]*`;
const FILE_URL = String.raw`(?<!\w)[Ff][Ii][Ll][Ee]:/+[^\s"'\x60<>()]+`;
/** A quoted path may contain spaces. */
const QUOTED = String.raw`(?<=(?<quote>["'\x60]))(?:${ROOT}|${HOME}|${DRIVE})(?:(?!\k<quote>)[^\r\n])*(?=\k<quote>)`;

const PATHS = new RegExp(`(?<url>${URL_ELSEWHERE})|${FILE_URL}|${QUOTED}|${ROOT}${REST}|${HOME}${REST}|${DRIVE}${WINDOWS_REST}`, "gu");

/** Routes of model APIs and slash commands of agents. Errors name them in their advice, and they reveal nothing about the machine. */
const ROUTE = /^(?:\/(?:api|openai|anthropic))?\/v\d+(?:alpha|beta)?\d*(?:\/[a-z_]+){0,3}\/?$|^\/(?:chat\/completions|responses|messages)$/;
const COMMAND =
  /^\/(?:login|logout|auth|model|compact|compress|clear|new|rewind|status|usage|extra-usage|upgrade|permissions|mcp|feedback)$/;

/** Replaces absolute file paths. Keeps relative paths, URLs with a host, routes, commands and `/dev/null`. Takes linear time. */
export function redactPaths(text: string): string {
  return text.replace(PATHS, (match, ...rest) => {
    const isKept = (rest.at(-1) as { url?: string }).url !== undefined || ROUTE.test(match) || COMMAND.test(match) || match === "/dev/null";
    return isKept ? match : "[path]";
  });
}
