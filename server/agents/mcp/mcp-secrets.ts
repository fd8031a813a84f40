import type { McpServer } from "@agentclientprotocol/sdk";

const SECRET_NAME = /key|token|secret|passw|credential|auth|cookie/i;
/** Values that also occur in ordinary text: words, media types, host names, dates, paths, and URLs without a path. */
const ORDINARY_VALUE = /^(?:[a-z][a-z./_ -]*|[A-Z_]+|[\d.:-]+|[a-z]+(?:-[a-z]+)+-\d|[./~][\w./ -]*|https?:\/\/[\w.:-]+\/?)$/;
/** Value of an `Authorization` header. */
const AUTHORIZATION_VALUE = /^(?:Bearer|Basic|Token) +(?! )(.+)$/i;

/**
 * Returns the values of a server's variables or headers that must be removed from an agent's output. Omits ordinary values such as
 * `NODE_ENV=production`, because removing them would garble texts and the files that a model reads. Pure.
 */
export function mcpServerSecrets(server: McpServer): string[] {
  return ("type" in server ? server.headers : server.env)
    .filter(({ name, value }) => SECRET_NAME.test(name) || !ORDINARY_VALUE.test(value))
    .map(({ value }) => AUTHORIZATION_VALUE.exec(value)?.[1] ?? value);
}

/** Returns all parts of a server's configuration that the reason for its failure must not quote. Pure. */
export function privatePartsOf(server: McpServer): string[] {
  if (!("type" in server)) return [...mcpServerSecrets(server), ...server.args.filter((arg) => !ORDINARY_VALUE.test(arg))];
  const url = URL.parse(server.url);
  return [...mcpServerSecrets(server), ...(url === null ? [] : [url.pathname + url.search])];
}
