import type { TreeProcess } from "./process-tree.ts";

/** Share of a command's use from which on one of its children is blamed alone. */
const BLAMED_SHARE = 0.25;

type Member = Pick<TreeProcess, "pid" | "parent" | "name">;

/** Processes to kill. */
export interface Offender {
  readonly name: string;
  readonly pids: readonly number[];
  /** Their use of the resource. */
  readonly use: number;
}

interface Branch {
  /** Undefined for the branch that has all orphans. */
  readonly process: Member | undefined;
  readonly children: Branch[];
  readonly ownUse: number;
  use: number;
}

/**
 * Returns the smallest command that explains the use of a resource, with its descendants, so that the agent that has started it keeps
 * running. Null if the processes of the sandbox itself use more than any command. Pure.
 *
 * @param tree parents first
 * @param own IDs of the launcher, the runner and the processes between them, in that order
 */
export function chooseOffender(tree: readonly Member[], own: readonly number[], uses: ReadonlyMap<number, number>): Offender | null {
  const orphans: Branch = { process: undefined, children: [], ownUse: 0, use: 0 };
  const commands = [orphans];
  const branches = new Map<number, Branch>();
  for (const process of tree.filter(({ pid }) => !own.includes(pid))) {
    const branch = { process, children: [], ownUse: uses.get(process.pid) ?? 0, use: 0 };
    branches.set(process.pid, branch);
    (process.parent === own.at(-1) ? commands : (branches.get(process.parent) ?? orphans).children).push(branch);
  }
  for (const branch of [orphans, ...branches.values()].reverse()) {
    branch.use = branch.children.reduce((sum, { use }) => sum + use, branch.ownUse);
  }
  let blamed = largest(commands) ?? orphans;
  if (blamed.use <= own.reduce((sum, pid) => sum + (uses.get(pid) ?? 0), 0)) return null;
  for (let child = largest(blamed.children); child !== undefined; child = largest(child.children)) {
    if (child.use < blamed.ownUse || child.use < blamed.use * BLAMED_SHARE) break;
    blamed = child;
  }
  const killed = [blamed];
  for (const { children } of killed) for (const child of children) killed.push(child);
  return {
    name: (blamed.process ?? largest(blamed.children)?.process)?.name ?? "",
    pids: killed.flatMap(({ process }) => process?.pid ?? []),
    use: blamed.use,
  };
}

function largest(branches: readonly Branch[]): Branch | undefined {
  return branches.reduce<Branch | undefined>((best, branch) => (best === undefined || branch.use > best.use ? branch : best), undefined);
}
