import { isAbsolute, join, relative } from "node:path";
import { endpointOf, formatEndpoint, parseEndpoint } from "../../../packages/network/endpoint.ts";
import { isLoopbackHost } from "../../../packages/network/public-address.ts";
import { isWithin } from "../../files/workspace/workspace-path.ts";
import { isModelKey } from "../known-agents.ts";
import type { HomeFile, Isolation } from "../process/isolation.ts";
import type { Environment } from "../process/process-environment.ts";
import type { AgentEvent } from "../runtime/agent-runtime.ts";
import { readHomeFile } from "./home-files.ts";
import { existingFiles } from "./home-sources.ts";

/** Files that have only logins, and the names of the servers in them. They stay outside, because they also open other doors. */
const LOGINS: Readonly<Record<string, RegExp>> = {
  ".netrc": /(?<=\bmachine\s{1,20})[\w.-]+/g,
  ".cargo/credentials.toml": /(?<=^\[registries\.)[\w-]+/gm,
};

/** Settings of package managers. */
const FILES = [
  ...[".npmrc", ".config/pnpm/rc", ".config/pnpm/auth.ini", ".config/pnpm/config.yaml", ".yarnrc", ".yarnrc.yml", ".bunfig.toml"],
  ...[".config/pip/pip.conf", ".pip/pip.conf", ".config/uv/uv.toml", ".config/pypoetry/config.toml", ".config/pypoetry/auth.toml"],
  ...[".condarc", ".conda/.condarc", ".config/conda/.condarc", ".config/conda/condarc", ".mambarc"],
  ...[".cargo/config.toml", ".cargo/config", ".config/go/env", ".gemrc", ".config/gem/gemrc", ".bundle/config"],
  ...[".m2/settings.xml", ".m2/settings-security.xml", ".gradle/gradle.properties", ".gradle/init.gradle*", ".gradle/init.d/*"],
];

/** Variables that move one of these files or a folder with them, and the usual path. The first that is set counts. */
const LOCATIONS = Object.entries({
  npm_config_userconfig: ".npmrc",
  NPM_CONFIG_USERCONFIG: ".npmrc",
  PIP_CONFIG_FILE: ".config/pip/pip.conf",
  UV_CONFIG_FILE: ".config/uv/uv.toml",
  POETRY_CONFIG_DIR: ".config/pypoetry",
  CONDARC: ".condarc",
  CARGO_HOME: ".cargo",
  GOENV: ".config/go/env",
  GEMRC: ".gemrc",
  BUNDLE_USER_CONFIG: ".bundle/config",
  GRADLE_USER_HOME: ".gradle",
  NETRC: ".netrc",
  XDG_CONFIG_HOME: ".config",
});

/** Variables that name a mirror, its certificate or the login for it. */
const VARIABLES = [
  /^p?npm_config_((@.+:)?registry|\/\/.+|cafile|strict.ssl)$/i,
  /^(YARN_(REGISTRY|NPM_(REGISTRY_SERVER|AUTH_\w+|ALWAYS_AUTH))|BUN_CONFIG_(REGISTRY|TOKEN)|COREPACK_NPM_\w+)$/,
  /^(PIP|UV)_((EXTRA_|DEFAULT_)?INDEX\w*|(TRUSTED|INSECURE)_HOST|CERT|NATIVE_TLS|PYTHON_INSTALL_MIRROR)$/,
  /^(POETRY_(REPOSITORIES|HTTP_BASIC)_\w+|CONDA_(CHANNELS|DEFAULT_CHANNELS|CHANNEL_ALIAS|SSL_VERIFY))$/,
  /^(CARGO_(REGISTRIES_\w+|REGISTRY_DEFAULT)|RUSTUP_(DIST_SERVER|UPDATE_ROOT)|GO(PROXY|PRIVATE|NOPROXY|SUMDB|NOSUMDB|INSECURE))$/,
  /^(MVNW_(REPOURL|USERNAME|PASSWORD)|BUNDLE_MIRROR__.+)$/,
];
/** A variable that a file of settings uses. */
const REFERENCE = /(?:\$\{?(?:env\.)?|getenv\(["'])([A-Z][A-Z\d_]*)/g;
const SECRET_NAME = /TOKEN|PASS|SECRET|KEY|_PAT$|AUTH(_IDENT)?$/i;
const CERTIFICATE = /(?<=^|[\s"'=>])\/[^\s"'<]+\.(?:pem|crt|cer)\b/gm;
const COMMENT = /^[ \t]*[#;].*|<!--[\s\S]*?(?:-->|$)/gm;
/** The scheme and the authority of a URL. */
const SERVER = /https?:\/\/[^\s/?#"'<,;|]+/gi;

/** The settings by which the user's package managers reach their mirrors. */
export interface PackageMirrors {
  readonly files: readonly HomeFile[];
  readonly environment: Readonly<Environment>;
  /** Passwords and tokens in these variables. */
  readonly secrets: readonly string[];
  /** Certificates that the settings name. */
  readonly readable: readonly string[];
  /** Reports of logins and mirrors that stay outside. */
  readonly notices: readonly AgentEvent[];
}

export const NO_MIRRORS: PackageMirrors = { files: [], environment: {}, secrets: [], readable: [], notices: [] };

/**
 * Finds the mirrors of the gateway's user, for a sandbox.
 *
 * @param gateway the gateway's environment
 * @param given variables that the session has already
 */
export async function findPackageMirrors(
  gatewayHome: string,
  gateway: Readonly<NodeJS.ProcessEnv>,
  given: Readonly<Environment>,
  network: Pick<Isolation, "sharesNetwork" | "hosts">,
): Promise<PackageMirrors> {
  const sourceOf = (path: string) => {
    const [name = "", usual = ""] = LOCATIONS.find(([one, place]) => isAbsolute(gateway[one] ?? "") && isWithin(place, path)) ?? [];
    return { folder: "/", path: join(gateway[name] ?? gatewayHome, relative(usual, path)) };
  };
  const files = await existingFiles(FILES.map((path) => ({ path, source: sourceOf(path) })));
  const texts = await Promise.all(files.map(({ source }) => readHomeFile(source.folder, source.path).catch(() => null)));
  const used = new Set([...texts.join("\n").matchAll(REFERENCE)].map(([, name]) => name));
  const variables = Object.entries(gateway).flatMap(([name, value = ""]) => {
    // A path of the machine leads nowhere in a sandbox.
    const isWanted = VARIABLES.some((pattern) => pattern.test(name)) || (used.has(name) && !isAbsolute(value));
    return isWanted && !(name in given) && !isModelKey(name) ? [[name, value] as const] : [];
  });
  const secrets = variables.flatMap(([name, value]) =>
    SECRET_NAME.test(name) ? value : (value.match(/(?<=\/\/[^\s/:]*:)[^\s/@]+(?=@)/g) ?? []),
  );
  const settings = [...texts, ...variables.map(([, value]) => value)].join("\n");
  const readable: string[] = [];
  for (const path of new Set(settings.match(CERTIFICATE))) {
    const [file] = await existingFiles([{ path, source: { folder: "/", path } }]);
    const text = file && (await readHomeFile(file.source.folder, file.source.path).catch(() => null));
    if (text && !text.includes("PRIVATE KEY")) readable.push(path);
  }
  const logins = await existingFiles(Object.keys(LOGINS).map((path) => ({ path, source: sourceOf(path) })));
  const notices = (await Promise.all(logins.map((file) => missingLogins(file, settings)))).flat();
  if (!network.sharesNetwork) notices.push(...localMirrors(settings, network.hosts));
  return { files, environment: Object.fromEntries(variables), secrets, readable, notices };
}

/** Reports the loopback mirrors that `hosts` do not relay. No proxy sees them fail, and pip only reports that it finds no version. */
function localMirrors(settings: string, hosts: readonly string[]): AgentEvent[] {
  const relayed = hosts.flatMap((entry) => parseEndpoint(entry) ?? []).filter(({ host }) => isLoopbackHost(host));
  const urls = (settings.replace(COMMENT, "").match(SERVER) ?? []).flatMap((url) => URL.parse(url) ?? []);
  const local = urls.flatMap((url) => endpointOf(url) ?? []).filter(({ host }) => isLoopbackHost(host));
  const names = [...new Set(local.filter(({ port }) => !relayed.some((other) => other.port === port)).map(formatEndpoint))].join(",");
  if (names === "") return [];
  const title = `Your package managers use ${names}, but the sandbox has its own localhost.`;
  const description = `To install packages from there, add ${names} to SANDBOX_HOSTS, as in public,${names}, or turn the sandbox off.`;
  return [{ type: "agent.notice", severity: "warning", code: "NOT_IN_SANDBOX", title, description }];
}

/** Reports the mirrors in some settings whose login is in one of `LOGINS`. */
async function missingLogins({ path, source }: HomeFile, settings: string): Promise<AgentEvent[]> {
  const text = (await readHomeFile(source.folder, source.path).catch(() => null)) ?? "";
  const names = [...new Set(text.match(LOGINS[path] ?? /$^/))].filter((name) => settings.includes(name));
  if (names.length === 0) return [];
  const title = `Your login for ${names.join(", ")} stays outside of the sandbox, because it is in ~/${path}.`;
  const description = "To install packages from there, put it into the settings of the package manager, or turn the sandbox off.";
  return [{ type: "agent.notice", severity: "warning", title, description }];
}
