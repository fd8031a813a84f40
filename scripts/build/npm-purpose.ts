import { relative } from "node:path";

/** Commands of npm that run `prepare` without packing their project. npm 10 reports `run` as `run-script`. */
const LOCAL_COMMANDS = new Set(["ci", "install", "install-ci-test", "install-test", "link", "run", "run-script"]);

/**
 * Returns whether npm runs `prepare` to work in the checkout, and not to make a package of it. In doubt the answer is no, because a
 * package without `dist` is unusable, while a checkout can run its sources.
 *
 * @param env variables that npm sets for a script
 */
export function isForCheckout(env: NodeJS.ProcessEnv, checkout: string): boolean {
  // During an installation from a git URL, this is the project that receives the package.
  const project = env["npm_config_local_prefix"];
  const isOwnProject = project !== undefined && relative(project, checkout) === "";
  return isOwnProject && LOCAL_COMMANDS.has(env["npm_command"] ?? "") && env["npm_config_global"] !== "true";
}
