import { networkVariables } from "../../../packages/network/variables.ts";
import { minimalEnvironment, userEnvironment } from "../../agents/process/process-environment.ts";
import type { Command } from "../../agents/process/process-group.ts";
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
  // Of the variables that `Git` adds, only the settings apply.
  const settingsIn = (given: Command["env"]) => Object.entries(given).filter(([name]) => /^GIT_CONFIG_(COUNT|KEY|VALUE)/.test(name));
  const start = (command: Command) => OUTSIDE.start({ ...command, env: { ...env, ...Object.fromEntries(settingsIn(command.env)) } });
  return new Git({ start }, cwd, { ...UNATTENDED, ...variables });
}

/** Returns the variables whose token `gh` or `glab` would return for a host, although it is meant for another one. Pure. */
export function foreignVariables(host: string, env: Readonly<NodeJS.ProcessEnv>): string[] {
  const isNamed = (value = "") => value.replace(/^https?:\/\/|\/$/g, "").toLowerCase() === host;
  return [
    "OAUTH_TOKEN",
    ...(isNamed(env["GH_HOST"]) ? [] : ["GH_ENTERPRISE_TOKEN", "GITHUB_ENTERPRISE_TOKEN"]),
    ...(isNamed(env["GITLAB_HOST"] || env["GL_HOST"] || "gitlab.com") ? [] : ["GITLAB_TOKEN", "GITLAB_ACCESS_TOKEN"]),
  ];
}

/**
 * Returns the settings by which git uses a token of `gh` or `glab` at the host of the agreement, while the folder has its remote: that of
 * the chosen account, which the helper of `gh` would not know, or else any if git has no login there.
 *
 * @param hasLogin whether git itself has a login for a URL
 * @throws GitError
 */
export async function accountSettings({ location, ownLogin }: Folder, hasLogin: (url: string) => Promise<boolean>): Promise<string[][]> {
  if (!ownLogin) return [];
  const { account, remote } = ownLogin;
  const { host, origin } = new URL(ownLogin.location);
  const urls = (await folderSettings(location)).filter(({ key }) => /^remote\..+\.(push)?url$/.test(key));
  const agreed = urls.map(({ value }) => value).filter((url) => addressOf(url)?.path === addressOf(remote)?.path);
  // A shell reads both names.
  if (agreed.length === 0 || /[^\w.:-]/.test(host + (account ?? ""))) return [];
  const web = agreed.find((url) => URL.parse(url)?.origin === origin);
  if (account === undefined && (web === undefined || (await hasLogin(web)))) return [];
  const ofGh = `gh auth token --hostname ${host}`;
  // `glab` can have one token for all hosts. Its status shows whether it knows this one, and renews an expired token.
  const ofGlab = `glab auth status --hostname ${host} 2>&1 | grep "Logged in to" >&2 && glab config get token --host ${host} | tail -n 1`;
  const ask = account === undefined ? `exec 2>/dev/null; ${ofGh} || { ${ofGlab}; }` : `${ofGh} --user ${account}`;
  const read = `unset ${foreignVariables(host, process.env).join(" ")} && token=$(${ask})`;
  const helper = `!answer() { test "$1" = get && ${read} && echo username=${account ?? "oauth2"} && echo "password=$token"; }; answer`;
  // The empty value removes the other helpers, which would answer first, or store the token.
  return ["", helper].map((value) => [`credential.${origin}.helper`, value]);
}
