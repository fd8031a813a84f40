import { hasProxy, networkVariables } from "../../../packages/network/variables.ts";
import { parsedRecord } from "../../core/util/json.ts";

/** Variables that every process inherits from the gateway. None of them holds a secret. */
const HANDED_ON = ["PATH", "HOME", "LANG", "TERM", "TMPDIR", "USER", "SHELL"];
/** Variables that name the toolchains of a user. A sandbox shows their folders, or those on `PATH` beside them. */
const TOOLCHAINS = [
  ...["JAVA_HOME", "MAVEN_HOME", "GRADLE_HOME", "ANDROID_HOME", "GOROOT", "DOTNET_ROOT", "RUSTUP_HOME", "PYENV_ROOT", "RBENV_ROOT"],
  ...["VOLTA_HOME", "ASDF_DIR", "ASDF_DATA_DIR", "MISE_DATA_DIR", "PYENV_VERSION", "RBENV_VERSION", "RUSTUP_TOOLCHAIN"],
];
/**
 * Variable of a gateway that `diminuendo` has started, with the environment of its user as JSON. Null stands for the gateway's own value,
 * because the system limits the size of a variable.
 */
const USER_VARIABLES = "DIMINUENDO_USER_VARIABLES";

/** Environment variables of a process. */
export type Environment = Record<string, string>;

/**
 * Returns the environment for an agent or a process started by an agent: the variables needed to find programs and the home
 * directory, but no others of the gateway.
 *
 * @param names additional variables to inherit
 */
export function minimalEnvironment(gateway: Readonly<NodeJS.ProcessEnv>, names: readonly string[] = []): Environment {
  const environment: Environment = {};
  for (const name of [...HANDED_ON, ...(isOwnMachine(gateway) ? TOOLCHAINS : []), ...names]) {
    const value = gateway[name];
    if (value !== undefined) environment[name] = value;
  }
  return environment;
}

/** Whether a user has started the gateway with `diminuendo`, for their own work. */
export function isOwnMachine(gateway: Readonly<NodeJS.ProcessEnv>): boolean {
  return gateway[USER_VARIABLES] !== undefined;
}

/** Returns the environment of a gateway with a record of its user's, whose variables then do not configure it. Pure. */
export function withUserEnvironment(gateway: Readonly<NodeJS.ProcessEnv>, user: Environment): NodeJS.ProcessEnv {
  const record = Object.entries(user).map(([name, value]) => [name, gateway[name] === value ? null : value]);
  return { ...gateway, [USER_VARIABLES]: JSON.stringify(Object.fromEntries(record)) };
}

/** Returns the environment that `withUserEnvironment` has recorded; null if there is none. Pure. */
export function userEnvironment(gateway: Readonly<NodeJS.ProcessEnv>): Environment | null {
  const record = parsedRecord(gateway[USER_VARIABLES] ?? "");
  return record && Object.fromEntries(Object.entries(record).map(([name, value]) => [name, String(value ?? gateway[name] ?? "")]));
}

/** Returns the environment with the gateway's proxies and certificates, for a program that uses the machine's network. */
export function withGatewayNetwork(environment: Environment, gateway: Readonly<NodeJS.ProcessEnv>): Environment {
  return { ...(hasProxy(gateway) && { NODE_USE_ENV_PROXY: "1" }), ...environment, ...networkVariables(gateway, environment) };
}
