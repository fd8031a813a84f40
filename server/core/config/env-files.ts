import { existsSync, statSync } from "node:fs";

/** Variables and Node.js options of a process. */
export interface Invocation {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly execArgv: readonly string[];
}

const OPTION = /^--env-file(-if-exists)?(?:=(.*))?$/s;
/** Variable with the paths that `withoutPipes` has omitted, one per line. */
const OMITTED = "DIMINUENDO_ENV_PIPES";

/** Returns the path of each `--env-file` of a process, and of the processes that it has replaced. */
export function envFilesOf({ execArgv, env }: Invocation): string[] {
  return [...optionsOf(execArgv).map(({ path }) => path), ...(env[OMITTED]?.split("\n") ?? [])];
}

/**
 * Returns the options and variables for a process that replaces this one, and so inherits its variables. Omits each `--env-file`
 * that cannot be read again: a pipe would block forever, and a deleted one would end the process.
 */
export function withoutPipes({ execArgv, env }: Invocation): Invocation {
  const pipes = optionsOf(execArgv).filter(({ path, isOptional }) => (existsSync(path) ? statSync(path).isFIFO() : !isOptional));
  if (pipes.length === 0) return { execArgv, env };
  return {
    execArgv: execArgv.filter((_, index) => !pipes.some(({ indexes }) => indexes.includes(index))),
    env: { ...env, [OMITTED]: [env[OMITTED] ?? [], pipes.map(({ path }) => path)].flat().join("\n") },
  };
}

function optionsOf(execArgv: readonly string[]): { path: string; isOptional: boolean; indexes: number[] }[] {
  return execArgv.flatMap((option, index) => {
    const found = OPTION.exec(option);
    if (found === null) return [];
    const indexes = found[2] === undefined ? [index, index + 1] : [index];
    return [{ path: found[2] ?? execArgv[index + 1] ?? "", isOptional: found[1] !== undefined, indexes }];
  });
}
