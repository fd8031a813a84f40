/** Scripts that start an application, the best first. */
const SCRIPTS = ["dev", "start", "serve"];
/** Package managers by their lock file. */
const MANAGERS = [
  ["pnpm-lock.yaml", "pnpm"],
  ["yarn.lock", "yarn"],
  ["bun.lock", "bun"],
  ["bun.lockb", "bun"],
] as const;

/**
 * Returns the command that starts a package, after installing its dependencies if they are missing; null if it has no such script. Pure.
 *
 * @param manifest text of its `package.json`
 * @param names files and folders beside it
 */
export function startCommand(manifest: string, names: readonly string[]): string | null {
  const { scripts, dependencies, devDependencies } = parsed(manifest);
  const script = SCRIPTS.find((name) => typeof scripts?.[name] === "string");
  if (script === undefined) return null;
  const manager = MANAGERS.find(([lock]) => names.includes(lock))?.[1] ?? "npm";
  const needsInstall = Object.keys({ ...dependencies, ...devDependencies }).length > 0 && !names.includes("node_modules");
  return `${needsInstall ? `${manager} install && ` : ""}${manager} run ${script}`;
}

function parsed(manifest: string): Partial<Record<string, Record<string, unknown>>> {
  try {
    return JSON.parse(manifest) ?? {};
  } catch {
    return {};
  }
}
