import type { ProvisionSource } from "../../../sessions/agent/provisions.ts";
import { configVariables } from "../../../sessions/git/git.ts";

/** Git takes this for a transport, and names it when it does not find it. */
const READ_ONLY_TRANSPORT = "this-session-is-read-only::";
const SERVER_PREFIXES = ["https://", "http://", "ssh://", "git://", "git@"];
const READ_ONLY_INSTRUCTIONS = "Git is read-only in this session: you can fetch and commit, but not push.";

/**
 * Keeps git in a read-only session from pushing with a login that it finds on the machine. A program can undo this, unlike the rejection
 * by the proxy. Follows the source that gives access to the origin.
 */
export const readOnlyGit: ProvisionSource = async ({ session }, { environment }) => {
  if (session.restrictions?.git !== "read") return {};
  const earlier = Array.from({ length: Number(environment["GIT_CONFIG_COUNT"] ?? 0) }, (_, index): [string, string] => [
    environment[`GIT_CONFIG_KEY_${index}`] ?? "",
    environment[`GIT_CONFIG_VALUE_${index}`] ?? "",
  ]);
  // The longest prefix counts, so pushes to the origin still reach the proxy, which gives a better reason.
  const proxied = earlier.flatMap(([key, value]): [string, string][] =>
    key.endsWith(".insteadOf") && key !== `url.${value}.insteadOf` ? [[key.replace(/insteadOf$/, "pushInsteadOf"), value]] : [],
  );
  const others = SERVER_PREFIXES.map((start): [string, string] => [`url.${READ_ONLY_TRANSPORT}.pushInsteadOf`, start]);
  return { environment: configVariables([...earlier, ...proxied, ...others]), instructions: READ_ONLY_INSTRUCTIONS };
};
