import type { McpServer } from "@agentclientprotocol/sdk";

const SECRET_NAME =
  /key|token|secret|passw|passphrase|credential|auth(?!or(?!i[sz]))|cookie|hook|signature|(?<![a-z])(?:pass|pwd?|pat|pin|salt|seed)(?![a-z])/i;
/** Names that sound secret, but describe a setting: `AUTH_MODE`, `TOKEN_FILE`, `JIRA_PROJECT_KEY`. */
const SETTING_NAME =
  /[_-](?:mode|type|method|scheme|provider|header|name|user|username|file|path|dir|region|scopes?|enabled)$|(?:project|space|team|partition|sort|primary)[_-]?key$|keywords?$/i;
/** Value of an `Authorization` header. */
const AUTHORIZATION_VALUE = /^(?:Bearer|Basic|Token) +(?! )(.+)$/i;

/** Numbers, dates, paths, and URLs without a path. */
const PLAIN_VALUE = /^(?:[\d.:-]+|[./~][\w./ -]*|https?:\/\/[\w.:-]+\/?)$/;
/** A URL with a user or a query. */
const PRIVATE_URL = /:\/\/[^/]*@|\?./;
/** Separators of words, including the boundaries in `CamelCase`. */
const SEPARATOR = /[\s.,:;/\\_@&'()-]+|(?<=\p{Ll}{2})(?=\p{Lu}\p{Ll}{2})/u;
/** A word or a short number. */
const WORD = /^(?:[\p{Lu}\p{Lo}]?[\p{Ll}\p{Lo}\p{M}]{0,20}|\p{Lu}{1,15}|\d{1,4})$/u;
/** An abbreviation with digits, such as `v2`, `k8s` or `4o`. Several of them look like a key. */
const ABBREVIATION = /^[A-Za-z]{0,3}\d{1,2}[a-z]?$/;
const MAX_ABBREVIATIONS = 2;

/**
 * Returns the values of a server's variables or headers that must be removed from an agent's output. Omits ordinary values such as
 * `PROJECT=Checkout`, because removing them would garble texts and the files that a model reads. Pure.
 */
export function mcpServerSecrets(server: McpServer): string[] {
  return ("type" in server ? server.headers : server.env)
    .filter(({ name, value }) => (SECRET_NAME.test(name) && !SETTING_NAME.test(name)) || !isOrdinary(value))
    .map(({ value }) => AUTHORIZATION_VALUE.exec(value)?.[1] ?? value);
}

/** Returns all parts of a server's configuration that the reason for its failure must not quote. Pure. */
export function privatePartsOf(server: McpServer): string[] {
  if (!("type" in server)) {
    const isPrivate = (arg: string, index: number) => SECRET_NAME.test(server.args[index - 1] ?? "") || !isOrdinary(arg);
    return [...mcpServerSecrets(server), ...server.args.filter(isPrivate)];
  }
  const url = URL.parse(server.url);
  return [...mcpServerSecrets(server), ...(url === null ? [] : [url.pathname + url.search])];
}

/** Whether a value also occurs in ordinary text: words, names, email addresses, numbers, paths, and URLs that consist of words. */
function isOrdinary(value: string): boolean {
  if (PLAIN_VALUE.test(value)) return true;
  // `user:password` consists of words, too.
  if (PRIVATE_URL.test(value) || AUTHORIZATION_VALUE.test(value) || /:(?![\s\d/\\])/.test(value)) return false;
  const others = value.split(SEPARATOR).filter((part) => !WORD.test(part));
  return others.length <= MAX_ABBREVIATIONS && others.every((part) => ABBREVIATION.test(part));
}
