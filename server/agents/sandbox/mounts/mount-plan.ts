import { isWithin } from "../../../files/workspace/workspace-path.ts";

/** A step in building the file system of a sandbox. */
export type MountStep =
  | { readonly kind: "bind"; readonly source: string; readonly target: string; readonly isWritable: boolean }
  | { readonly kind: "link"; readonly target: string; readonly linksTo: string }
  /** Covers a path with an empty folder or file. Later steps may mount something in the folder. */
  | { readonly kind: "hide"; readonly target: string; readonly isFolder: boolean }
  | { readonly kind: "file"; readonly target: string; readonly content: string };

/**
 * Orders steps so that the deepest one decides about a path, and omits those without an effect. Of two steps for the same path, the earlier
 * one counts. Targets must not lead through symbolic links. Pure.
 */
export function planMounts(steps: readonly MountStep[]): MountStep[] {
  const planned: MountStep[] = [];
  for (const step of steps.toSorted((left, right) => left.target.length - right.target.length)) {
    const above = planned.findLast(({ target }) => isWithin(target, step.target));
    if (above?.target !== step.target && isNeeded(step, above?.kind === "bind" ? above : undefined)) planned.push(step);
  }
  return planned;
}

/** @param visible the mount that shows the step's target already */
function isNeeded(step: MountStep, visible: { readonly isWritable: boolean } | undefined): boolean {
  switch (step.kind) {
    case "hide":
      return visible !== undefined;
    case "file":
      return true;
    case "link":
      return visible === undefined;
    case "bind":
      return visible === undefined || (step.isWritable && !visible.isWritable);
  }
}
