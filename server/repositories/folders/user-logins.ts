import { networkVariables } from "../../../packages/network/variables.ts";
import { minimalEnvironment, userEnvironment } from "../../agents/process/process-environment.ts";
import { configVariables, Git, NO_HOOKS, OUTSIDE } from "../../sessions/git/git.ts";
import { addressOf } from "../git-address.ts";
import type { Folder } from "./consent.ts";
import { folderSettings } from "./user-git.ts";

/** Variables by which git finds the user's configuration, keys and credential helpers. */
const USER_VARIABLES = [
  ...["GIT_CONFIG_GLOBAL", "GIT_CONFIG_SYSTEM", "GIT_CONFIG_NOSYSTEM", "GIT_SSH", "GIT_SSH_COMMAND", "SSH_AUTH_SOCK"],
  ...["XDG_CONFIG_HOME", "XDG_RUNTIME_DIR", "DBUS_SESSION_BUS_ADDRESS", "GH_TOKEN", "GITHUB_TOKEN"],
];
/** Nobody can answer a prompt, and the folder must stay unchanged. */
const UNATTENDED = {
  GIT_TERMINAL_PROMPT: "0",
  GIT_ASKPASS: "",
  SSH_ASKPASS_REQUIRE: "never",
  GCM_INTERACTIVE: "never",
  GIT_OPTIONAL_LOCKS: "0",
  GIT_NO_REPLACE_OBJECTS: "1",
  LC_ALL: "C",
  ...configVariables(NO_HOOKS),
};

/** Returns git as the user of the gateway's process would run it. Only for development mode. */
export function gitWithUserLogins(cwd: string, variables: Readonly<Record<string, string>> = {}): Git {
  // Credential helpers read any variable, such as `AWS_PROFILE`. Those of git could select another repository, or trace a token.
  const ofUser = Object.entries(userEnvironment(process.env) ?? {}).filter(([name]) => !/^GIT_(?!SSH|SSL|PROXY)/.test(name));
  const known = { ...minimalEnvironment(process.env, USER_VARIABLES), ...networkVariables(process.env) };
  const env = { ...Object.fromEntries(ofUser), ...known, ...UNATTENDED, ...variables };
  return new Git({ start: (command) => OUTSIDE.start({ ...command, env }) }, cwd);
}

/**
 * Returns the settings by which git uses the chosen account of `gh` at its host, while the folder has the remote of the agreement. The
 * helper of `gh` knows only the active account.
 *
 * @throws GitError
 */
export async function accountSettings({ location, ownLogin }: Folder): Promise<string[][]> {
  if (ownLogin?.account === undefined) return [];
  const { account, remote } = ownLogin;
  const { host, origin } = new URL(ownLogin.location);
  const urls = (await folderSettings(location)).filter(({ key }) => /^remote\..+\.(push)?url$/.test(key));
  const isAgreed = urls.some(({ value }) => addressOf(value)?.path === addressOf(remote)?.path);
  // A shell reads both names.
  if (!isAgreed || /[^\w.:-]/.test(host + account)) return [];
  const read = `token=$(gh auth token --hostname ${host} --user ${account})`;
  const helper = `!answer() { test "$1" = get && ${read} && echo username=${account} && echo "password=$token"; }; answer`;
  // The empty value removes the other helpers, which would answer first, or store the token.
  return ["", helper].map((value) => [`credential.${origin}.helper`, value]);
}
