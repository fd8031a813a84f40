import { withoutPipes } from "../../core/config/env-files.ts";

/** Exit code of sysexits.h for a temporary failure, after which supervisors start a service again. */
export const EXIT_RESTART = 75;

/** Replaces this process by a program with the same options, arguments and environment. Where Node.js cannot, a supervisor has to. */
export function replaceProcess(program: string, node: string = process.execPath): never {
  const { execArgv, env } = withoutPipes(process);
  process.execve?.(node, [node, ...execArgv, program, ...process.argv.slice(2)], env);
  process.exit(EXIT_RESTART);
}
