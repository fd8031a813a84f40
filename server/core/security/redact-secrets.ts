import { PERMISSIONS_OF } from "../../../generated/gateway/permissions.ts";

const REDACTED = "[redacted]";
/** Maximum length that is scanned, in UTF-16 units. A regular expression that matches megabytes runs out of stack. */
export const MAX_SCANNED_UNITS = 64 * 1024;

/** Secrets with a known prefix: JSON Web Tokens, and the keys of common services. */
const TOKENS = [
  String.raw`eyJ[\w-]{5,}(?:\.[\w-]+)*`,
  String.raw`(?:sk|pk|rk|gh[oprsu]|xox[a-z]|xapp|gl(?:pat|ptt|dt|rt|cbt|ft|soat))[-_][\w-]{8,}`,
  String.raw`github_pat_\w{8,}`,
  String.raw`dim_[a-z0-9]{8}_\w{8,}`,
  // Must not match "npm_config_registry".
  String.raw`(?:npm|hf)_[A-Za-z0-9]{16,}\w*`,
  String.raw`AIza[\w-]{8,}`,
  String.raw`A[KS]IA[A-Z0-9]{12,}\w*`,
  String.raw`(?:ya29|hv[bs])\.[\w.-]{8,}`,
];
const TOKEN = new RegExp(`(?<![A-Za-z0-9])(?:${TOKENS.join("|")})`, "g");

/** Last part of names whose value is a secret, such as `OPENAI_API_KEY`, `db-password` and `accessToken`. */
const KEY = "(?:api|access|secret|private|account|master|signing|encryption)[_ -]?key(?:[_-]?id)?";
const NAME = `(?:pass(?:word|wd|phrase)|pwd|secret|token|credentials?|_auth|${KEY})`;
/** Separator between name and value. The name may be quoted, and the quotes may be escaped. */
const SEPARATOR = String.raw`[\\"'\x60]{0,4}[ \t]*[:=][:=> \t]*`;
const QUOTED = String.raw`(\\{0,3}["'\x60])(?:(?!\2)(?:\\.|[^\r\n]))+`;
const UNQUOTED = String.raw`(?:(?:bearer|basic|token)[ \t]+)?\\{0,3}[^\s\\"'\x60&;:=>][^\s"'\x60&;]*`;
/** The `token` in GitLab's link for single sign-on only selects the login page, which fails without it. */
const NOT_SSO_LINK = String.raw`(?<!/-/saml/sso\?(?=token=))`;
/** `password=…`, `"token": "…"`, `--api-key …`. */
const PAIR = new RegExp(
  String.raw`${NOT_SSO_LINK}((?:${NAME}${SEPARATOR})+|--(?:\w{1,20}-){0,3}${NAME}[ \t]+)(?:${QUOTED}|${UNQUOTED})`,
  "gi",
);
/** Headers whose value may contain spaces. The rest of the line is redacted. */
const HEADER = new RegExp(String.raw`((?:authorization|cookie)${SEPARATOR})(\\{0,3}["'\x60])?\\{0,3}[^\s\\"'\x60:=>][^\r\n"'\x60]*`, "gi");

/**
 * A `token68` (RFC 9110, section 11.2) after an authentication scheme. The scheme is matched by a lookbehind, so that a word can be
 * both a credential and the scheme of the next one.
 */
const CREDENTIAL = /(?=[\w.~+/-])(?<=\b(bearer|basic)[ \t]+)[\w.~+/-]+=*/gi;

/** User information with an unescaped `/`, `?` or `#` in the password. Invalid, but common. Must not match a port. */
const LOOSE_USER_INFO = /(?<=:\/\/)[^\s:/@"'`<>[\]]{0,200}:(?!\d+[/?#])[^\s"'`<>]{1,200}@/g;
const USER_INFO = /(?<=:\/\/)[^\s/?#"'`<>[\]]+@/g;

/** The only secret that spans lines. */
export const PRIVATE_KEY = /-----BEGIN [A-Z ]{0,40}PRIVATE KEY-----[\s\S]*?(?:-----END [A-Z ]{0,40}-----|$)/g;

/** Matches every text that one of the expressions above matches, even if the text is escaped as JSON. */
const HINT = new RegExp(`://|${NAME}|authorization|cookie|bearer|basic|PRIVATE KEY|${TOKENS.join("|")}`, "i");

/** Quick check before `redactSecrets`. False if the text certainly contains no secret. */
export function mayContainSecrets(text: string): boolean {
  return HINT.test(text);
}

/**
 * Replaces everything that looks like a secret: tokens, keys, passwords. Apply it to all text from other programs that is logged or
 * returned in an error. Truncates very long texts. Never throws, and takes linear time: no expression backtracks far.
 */
export function redactSecrets(text: string): string {
  return truncated(text)
    .replace(PRIVATE_KEY, REDACTED)
    .replace(LOOSE_USER_INFO, `${REDACTED}@`)
    .replace(USER_INFO, `${REDACTED}@`)
    .replace(HEADER, (_match, header: string, quote = "") => `${header}${quote}${REDACTED}`)
    .replace(PAIR, (match, name: string, quote = "") => (isPermission(match) ? match : `${name}${quote}${REDACTED}`))
    .replace(CREDENTIAL, (word, scheme: string) => (isCredential(scheme, word) ? REDACTED : word))
    .replace(TOKEN, REDACTED);
}

/** Permissions such as `credential:manage` look like a name with its secret. */
function isPermission(pair: string): boolean {
  return PERMISSIONS_OF.owner.some((permission) => permission === pair.replace(/[.,]$/, ""));
}

function truncated(text: string): string {
  return text.length <= MAX_SCANNED_UNITS ? text : `${text.slice(0, MAX_SCANNED_UNITS)}…`;
}

/** Whether a word after "Bearer" or "Basic" is a credential rather than the next word of a sentence. */
function isCredential(scheme: string, word: string): boolean {
  if (scheme === "Bearer" || /[\d=]/.test(word)) return true;
  // Basic credentials contain user and password, separated by a colon.
  return scheme.toLowerCase() === "basic" && Buffer.from(word, "base64").includes(":");
}
