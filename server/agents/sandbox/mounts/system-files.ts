import { existsSync } from "node:fs";
import { isWithin } from "../../../files/workspace/workspace-path.ts";
import type { Environment } from "../../process/process-environment.ts";
import type { MountStep } from "./mount-plan.ts";
import { folderEntries } from "./resolve-path.ts";

/** User and group ID of the programs in a sandbox. */
export const SANDBOX_USER = 1000;
/** Name of that user and group. */
const SANDBOX_USER_NAME = "agent";
/** Agents run commands in the user's shell, and models write them for bash. */
const USER_SHELL = existsSync("/bin/bash") ? "/bin/bash" : "/bin/sh";

/** Folders of the operating system and of installed software. */
export const SYSTEM_FOLDERS = ["/usr", "/opt", "/bin", "/sbin", "/lib", "/lib32", "/lib64", "/nix/store", "/gnu/store"];

/** Entries of `/etc` that programs need, or that name the machine's package mirrors. */
const SETTINGS =
  /^(alternatives|ld\.so\..*|ld-musl-.*|ca-certificates(\.conf)?|crypto-policies|localtime|timezone|os-release|\w+[-_](release|version)|locale\.(alias|conf)|nsswitch\.conf|gai\.conf|protocols|services|mime\.types|shells|terminfo|fonts|bash\.bashrc|bashrc|inputrc|zsh|gitconfig|npmrc|yarnrc|pip\.conf|uv|conda|gemrc|python[\d.]*|perl|php|ruby|maven|java.*|chromium(\.d)?)$/;

/** Trusted certificates, without the private keys beside them. */
const CERTIFICATES = [
  "/etc/ssl/certs",
  "/etc/ssl/cert.pem",
  "/etc/ssl/ca-bundle.pem",
  "/etc/ssl/openssl.cnf",
  "/etc/pki/ca-trust",
  "/etc/pki/java",
  "/etc/pki/tls/certs",
  "/etc/pki/tls/cert.pem",
  "/etc/pki/tls/openssl.cnf",
  "/var/lib/ca-certificates",
];

/** Returns the paths of the machine's settings that a sandbox shows. */
export async function systemSettings(sharesNetwork: boolean): Promise<string[]> {
  const entries = (await folderEntries("/etc")).filter(({ name }) => SETTINGS.test(name));
  return [
    ...entries.map(({ name }) => `/etc/${name}`),
    "/etc/xdg/pip",
    "/etc/xdg/uv",
    "/etc/ssh/ssh_known_hosts",
    ...CERTIFICATES,
    ...(sharesNetwork ? ["/etc/hosts", "/etc/resolv.conf"] : []),
  ];
}

/** Returns files of `/etc` that describe the sandbox instead of the machine. */
export function ownSettings(home: string, sharesNetwork: boolean): MountStep[] {
  const files = {
    "/etc/passwd": `${SANDBOX_USER_NAME}:x:${SANDBOX_USER}:${SANDBOX_USER}::${home}:${USER_SHELL}\nnobody:x:65534:65534::/:/bin/false\n`,
    "/etc/group": `${SANDBOX_USER_NAME}:x:${SANDBOX_USER}:\nnogroup:x:65534:\n`,
    // The machine's profile resets PATH, and the files that would extend it again are not visible.
    "/etc/profile": "# Login shells keep the environment of the session.\n",
    ...(sharesNetwork ? {} : { "/etc/hosts": "127.0.0.1 localhost\n::1 localhost\n", "/etc/resolv.conf": "nameserver 127.0.0.1\n" }),
  };
  return Object.entries(files).map(([target, content]) => ({ kind: "file", target, content }));
}

/** Returns the variables that describe the sandbox's user in place of the gateway's. A shell that somebody has chosen stays. */
export function userVariables({ USER, SHELL = "" }: Environment): Environment {
  return {
    ...(USER === process.env["USER"] && { USER: SANDBOX_USER_NAME }),
    ...(/^$|\/(sh|nologin|false)$/.test(SHELL) && { SHELL: USER_SHELL }),
  };
}

/** Returns symlinks to `/tmp` for the folders in which programs expect to write, unless other steps use those paths. Pure. */
export function scratchLinks(others: readonly MountStep[]): MountStep[] {
  const isFree = (path: string) => !others.some(({ target }) => isWithin(path, target) || isWithin(target, path));
  return ["/var/tmp", "/var/run/postgresql", "/run/postgresql"].filter(isFree).map((target) => ({ kind: "link", target, linksTo: "/tmp" }));
}
