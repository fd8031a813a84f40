import { mkdir, symlink } from "node:fs/promises";
import { basename, dirname, join, relative, resolve } from "node:path";
import { isWithin } from "../../../files/workspace/workspace-path.ts";
import type { Isolation, Mount, PrivateHome } from "../../process/isolation.ts";
import { bindSteps, planWithMasks } from "./masks.ts";
import type { MountStep } from "./mount-plan.ts";
import { projectMounts } from "./project-mounts.ts";
import { type ResolvedPath, resolvePath } from "./resolve-path.ts";

/** Characters after which container engines read the rest of a path as options. */
export const OPTION_SEPARATOR = /[:,]/;

export interface ContainerMountOptions {
  readonly isolation: Pick<Isolation, "read" | "hidden" | "inPlace">;
  readonly workspace: string;
  readonly home: PrivateHome;
  /** The gateway's environment. */
  readonly env: Readonly<NodeJS.ProcessEnv>;
  /** Further files that must be readable. */
  readonly programs: readonly string[];
  /** Returns a folder that is deleted when the sandbox ends. */
  readonly scratch: () => Promise<string>;
}

/** A path that a container has under its given name. Its symlinks are omitted, because they could replace parts of the image. */
interface NamedPath extends ResolvedPath {
  readonly name: string;
}

/** Returns the mounts for `SANDBOX_COMMAND`, outer ones first. The system and the agents' programs come from the operator's image. */
export async function containerMounts({ isolation, workspace, home, env, programs, scratch }: ContainerMountOptions): Promise<Mount[]> {
  const [writable, files] = [namedPaths([workspace, home.path]), namedPaths(programs)];
  const ofSetup = (home.readable ?? []).filter((path) => !OPTION_SEPARATOR.test(path));
  const readable = namedPaths([...isolation.read, ...ofSetup]);
  const required = [...writable.flatMap((path) => bindSteps(path, true)), ...files.flatMap((path) => bindSteps(path, false))];
  const planned = await planWithMasks({ required, readable, hidden: isolation.hidden, env });
  const named = [...readable, ...files, ...writable].flatMap((path) => stepsAtName(planned, path));
  const links = named.filter((step) => step.kind === "link");
  const steps = lastByTarget(named.filter((step) => step.kind !== "link"));
  const mounts: Mount[] = [];
  for (const step of steps) {
    const { target } = step;
    if (step.kind === "bind") mounts.push({ source: step.source, target, isWritable: step.isWritable });
    else if (step.kind === "hide" && !step.isFolder) mounts.push({ source: "/dev/null", target, isWritable: false });
    else if (step.kind === "hide") {
      const source = join(await scratch(), `mask-${mounts.length}`);
      await mkdir(source);
      for (const link of lastByTarget(links).filter((one) => dirname(one.target) === target)) {
        if (!steps.some((other) => other.target === link.target)) await symlink(link.linksTo, join(source, basename(link.target)));
      }
      // Writable, because the engine creates mount points in it.
      mounts.push({ source, target, isWritable: true });
    }
  }
  return lastByTarget([...mounts, ...(await projectMounts(isolation, workspace)), ...home.mounts]);
}

function namedPaths(names: readonly string[]): NamedPath[] {
  return names.flatMap((name) => {
    const path = resolvePath(name);
    return path === null ? [] : [{ ...path, links: [], name }];
  });
}

/** Returns the steps of a plan that decide about a path and its contents, moved from the real path to its name. Pure. */
function stepsAtName(planned: readonly MountStep[], { real, name }: NamedPath): MountStep[] {
  const deciding = planned.findLast(({ target }) => isWithin(target, real));
  const inner = planned.filter(({ target }) => target !== real && isWithin(real, target));
  if (deciding?.kind !== "bind" && inner.length === 0) return [];
  const own: MountStep =
    deciding?.kind === "bind" ? { ...deciding, source: real, target: real } : { kind: "hide", target: real, isFolder: true };
  // An entry beside a hidden file must not prevent the start by its name.
  const mountable = inner.filter(({ kind, target }) => kind !== "bind" || !OPTION_SEPARATOR.test(target));
  return [own, ...mountable].map((step) => ({ ...step, target: resolve(name, relative(real, step.target)) }));
}

/** Keeps the last item for each target, and puts outer targets first. */
function lastByTarget<Item extends { readonly target: string }>(items: readonly Item[]): Item[] {
  return [...new Map(items.map((item) => [item.target, item])).values()].sort((a, b) => a.target.length - b.target.length);
}
