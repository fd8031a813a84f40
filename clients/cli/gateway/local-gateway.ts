import { existsSync, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, isAbsolute, join } from "node:path";

type Env = Readonly<Record<string, string | undefined>>;

/** Returns the data folder of the gateway that `diminuendo` starts in a repository. */
export function userDataFolder(env: Env, platform: NodeJS.Platform = process.platform): string {
  const { XDG_DATA_HOME: xdg = "" } = env;
  const home = env["HOME"] || homedir();
  if (isAbsolute(xdg)) return join(xdg, "diminuendo");
  // Earlier versions have used this folder, in whose path make and node-gyp fail.
  const earlier = join(home, "Library/Application Support/diminuendo");
  return platform === "darwin" && existsSync(earlier) ? earlier : join(home, ".local/share/diminuendo");
}

/** Returns the URL of that gateway; null if it was never started, or `diminuendo stop` has ended it. It may have crashed. */
export function localGatewayUrl(env: Env): string | null {
  try {
    const [, , url] = readFileSync(join(userDataFolder(env), "process"), "utf8").split(/\s/);
    return url || null;
  } catch {
    return null;
  }
}

/** Returns the environment with the URL of that gateway, if there is one and the environment names no other. */
export function withLocalGateway(env: Env): Env {
  const url = env["DIMINUENDO_URL"] ? null : localGatewayUrl(env);
  return url === null ? env : { ...env, DIMINUENDO_URL: url };
}

/** Keeps this process from sending anything to another user's program in the place of that gateway. No-op for the URL of another one. */
export async function guardLocalGateway(url: string): Promise<void> {
  if (url === localGatewayUrl(process.env)) (await import("./own-listener.ts")).expectOwnListener(Number(new URL(url).port || 80));
}

/** Returns the top folder of the git working tree that contains a folder; null if there is none. */
export function workingTreeOf(folder: string): string | null {
  if (existsSync(join(folder, ".git"))) return folder;
  return dirname(folder) === folder ? null : workingTreeOf(dirname(folder));
}
