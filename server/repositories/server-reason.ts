/** Lines that explain nothing, or that would name the proxy. */
const NOISE =
  /^(?:Please make sure|and the repository exists|fatal: Could not read from remote|error: failed to push|hint: |To \S+$|@|remote:[\s=]*$)/;
/** Parts of a URL that can be a token: the user, and the query, unless it is that of a link for single sign-on. */
const URL_SECRETS = /(?<!\/sso)\?[^\s']+|(?<=https?:\/\/)[^\s/]*@/g;

/** Returns the reason that git, SSH or the server has given for a failed fetch or push. Pass it through `safeMessage`. Pure. */
export function serverReason(lines: readonly string[]): string {
  // The server's words come before any banner of SSH, because the message may be truncated.
  const start = Math.max(
    0,
    lines.findIndex((line) => /^(?:remote|ERROR):/.test(line)),
  );
  return [...lines.slice(start), ...lines.slice(0, start)]
    .filter((line) => !NOISE.test(line))
    .map((line) =>
      line
        .replace(/^(?:fatal|error|remote):/i, "")
        .replace(URL_SECRETS, "")
        .trim(),
    )
    .join(" ");
}
