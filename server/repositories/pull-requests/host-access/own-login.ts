import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { configVariables, Git, GitError, OUTSIDE } from "../../../sessions/git/git.ts";
import type { Folder, OwnLogin } from "../../folders/consent.ts";
import { settingsOf } from "../../folders/folder-programs.ts";
import { withoutFolder } from "../../folders/folder-servers.ts";
import { asUser, runScript, type Setting, settingValue } from "../../folders/user-git.ts";
import { foreignVariables } from "../../folders/user-logins.ts";
import { isSameRepository, serverLocation, withoutEnding } from "../../git-address.ts";

/** Time in which a program has to answer, in ms. */
const RESPONSE_MS = 15_000;
const NO_PROMPT = [["credential.interactive", "false"]];
/** Nobody can answer a prompt. */
const UNATTENDED = {
  GIT_ASKPASS: "",
  SSH_ASKPASS_REQUIRE: "never",
  GCM_INTERACTIVE: "never",
  CLICOLOR_FORCE: "0",
  GH_PROMPT_DISABLED: "1",
  GLAB_NO_PROMPT: "1",
  GLAB_CHECK_UPDATE: "false",
  ...configVariables(NO_PROMPT),
};
const SCP_LIKE = /^((?:[^@/]+@)?[^:/]+):(?!\/\/)\/?(.+)$/;
/** Prints the settings that the command `$1` has for the destination `$2`. */
const RESOLVE_ALIAS = `test -n "$GIT_SSH" || GIT_SSH=ssh; eval "$1" -G '"$2"'`;
/** Hosts that offer SSH on the port of HTTPS. */
const SSH_HOST = /^(?:ssh\.(?=github\.com$)|altssh\.(?=gitlab\.com$))/;

/** A program that may have a token. */
export type TokenSource = "gh" | "glab" | "git";

/**
 * Returns the web address of the repository at a remote of a folder, without a user name or password. Reads no token, and sends no request.
 *
 * @param remote URL of the remote as it is configured
 * @returns null if the remote is not at a server
 */
export async function webAddress(folder: Folder, remote: string): Promise<string | null> {
  const git = await gitAsUser(folder);
  const expanded = await git.text(["ls-remote", "--get-url", "--", remote]);
  // People also rewrite web addresses to SSH.
  const web = [expanded, remote].find((url) => /^https?:\/\//i.test(url));
  const url = URL.parse(web ?? expanded.replace(SCP_LIKE, "ssh://$1/$2"));
  const path = withoutEnding(url?.pathname.replace(/(?<!\/)\/+$/, "") ?? "");
  if (url === null || !/^\w/.test(url.hostname) || path.split("/").length < 3) return null;
  if (web !== undefined) return url.origin + path;
  if (!url.protocol.includes("ssh")) return null;
  const { usable: settings } = await settingsOf(folder);
  const host = (await sshHost(git, settings, url)).replace(SSH_HOST, "");
  // An SSH address has neither the scheme nor the port.
  const known = settings.map(({ key }) => URL.parse(/^(?:credential|http)\.(https?:.+)\.\w+$/.exec(key)?.[1] ?? ""));
  return (known.find((each) => each?.hostname === host)?.origin ?? `https://${host}`) + path;
}

/** Returns what a user agrees to by naming the web address of a remote of their folder. @throws GatewayError INVALID_MESSAGE */
export async function ownLoginFor(folder: Folder, given: string): Promise<OwnLogin> {
  const rule = "must be the web address of a remote of the folder";
  const invalid = () => invalidField("/ownLogin", rule, `The URL ${rule}, without a user name or password.`);
  let location: string;
  try {
    location = withoutEnding(serverLocation("gitea", given));
  } catch {
    throw invalid();
  }
  const urls = (await settingsOf(folder)).usable.filter(({ key }) => /^remote\..+\.(push)?url$/.test(key));
  const ordered = urls.toSorted((a, b) => Number(b.key.startsWith("remote.origin.")) - Number(a.key.startsWith("remote.origin.")));
  const addresses = (await Promise.all(ordered.map(({ value }) => webAddress(folder, value)))).filter((address) => address !== null);
  const remote =
    addresses.find((address) => isSameRepository({ kind: "gitea", location }, address)) ??
    addresses.find((address) => location.toLowerCase().endsWith(new URL(address).pathname.toLowerCase()));
  if (remote === undefined) throw invalid();
  return { remote, location };
}

/**
 * Asks a program for the user's token for a repository. Call it only after the user has agreed.
 *
 * @param remote URL of the remote as it is configured, whose user name selects the account
 * @returns a token, or `USER:PASSWORD`; null if the program is missing, has none, or waits for input
 */
export async function readToken(source: TokenSource, folder: Folder, location: string, remote: string): Promise<string | null> {
  const { host, origin } = new URL(location);
  if (source !== "git") {
    const script = source === "gh" ? `gh auth token --hostname "$1" \${2:+--user "$2"}` : 'glab config get token --host "$1"';
    const text = await askProgram(script, host, folder.ownLogin?.account ?? "");
    // Some versions of `glab` print warnings before the token.
    return /^[!-9;-~]+$/.exec(text.slice(text.lastIndexOf("\n") + 1))?.[0] ?? null;
  }
  const input = `url=${URL.parse(remote)?.origin === origin ? remote.replace(/\s/g, "") : `${location}.git`}\n\n`;
  const text = await answerOf(async (signal) => (await gitAsUser(folder)).run(["credential", "fill"], { input, signal }));
  const [user = "", password = ""] = ["username", "password"].map((name) => new RegExp(`^${name}=(.*)$`, "m").exec(text)?.[1]);
  // A token can also be the user name.
  return (password === "" || password === "x-oauth-basic" ? user : `${user}:${password}`) || null;
}

/** Lets `glab` refresh an expired login, which it does only for its own request. Returns the token like `readToken`. */
export async function renewGlabToken(folder: Folder, location: string): Promise<string | null> {
  await askProgram('glab auth status --hostname "$1"', new URL(location).host);
  return readToken("glab", folder, location, location);
}

/** Runs a script with `gh` or `glab`, whose first argument is a host. Returns its output; empty if it fails or waits for input. */
export function askProgram(script: string, host: string, ...args: string[]): Promise<string> {
  const whole = `unset ${foreignVariables(host, process.env).join(" ")}; ${script}`;
  return answerOf((signal) => runScript(new Git(asUser(OUTSIDE), "/", UNATTENDED), whole, [host, ...args], { signal }));
}

async function answerOf(run: (signal: AbortSignal) => ReturnType<Git["run"]>): Promise<string> {
  const signal = AbortSignal.timeout(RESPONSE_MS);
  const answer = await run(signal).catch((error: unknown) => {
    if (signal.aborted || error instanceof GitError) return null;
    throw error;
  });
  return answer?.exitCode === 0 ? answer.output.toString().trim() : "";
}

/** Returns the error that asks the user to agree. */
export function agreementNeeded(address: string): GatewayError {
  const message = "The gateway has no token for pull requests at the folder's remote. It can use your own login there, if you agree.";
  return new GatewayError("INVALID_STATE", message, { details: [{ path: "/ownLogin", message: `must be ${address}` }] });
}

async function gitAsUser(folder: Folder): Promise<Git> {
  return new Git(asUser(OUTSIDE), folder.location, { ...UNATTENDED, ...(await withoutFolder(folder, NO_PROMPT)) });
}

/** Returns the name of the host that the user's SSH settings give to an alias. */
async function sshHost(git: Git, settings: readonly Setting[], { username, hostname }: URL): Promise<string> {
  const command = process.env["GIT_SSH_COMMAND"] || settingValue(settings, "core.sshcommand") || '"$GIT_SSH"';
  const destination = /^\w/.test(username) ? `${username}@${hostname}` : hostname;
  // The user's `Match exec` can pass it to a shell.
  if (/[^\w.@%+-]/.test(destination)) return hostname.toLowerCase();
  const answer = await runScript(git, RESOLVE_ALIAS, [command, destination], { signal: AbortSignal.timeout(RESPONSE_MS) }).catch(
    () => null,
  );
  return (/^hostname ([\w.-]+)$/m.exec(answer?.output.toString() ?? "")?.[1] ?? hostname).toLowerCase();
}
