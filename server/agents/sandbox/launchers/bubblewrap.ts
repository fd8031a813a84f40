import { isWithin } from "../../../files/workspace/workspace-path.ts";
import type { Isolation } from "../../process/isolation.ts";
import type { MountStep } from "../mounts/mount-plan.ts";
import { kernelProtection } from "./root-gateway.ts";

/** Descriptor of the first input. */
const FIRST_INPUT = 3;
/** Without `--cap-drop`, programs keep the capabilities of a gateway that runs as root. `--disable-userns` would break agents' own sandboxes. */
const NAMESPACES = "--unshare-all --unshare-user --uid 1000 --gid 1000 --cap-drop ALL --die-with-parent --new-session".split(" ");

export interface BubblewrapArguments {
  readonly args: readonly string[];
  /** Contents of the descriptors from 3 on, in the order in which bubblewrap reads them. */
  readonly inputs: readonly (string | Uint8Array)[];
}

/** Returns the arguments of `bwrap` that run a program on an empty root. Options are an input, because programs inside see the arguments. */
export function bubblewrapArguments(
  { sharesNetwork, limits }: Pick<Isolation, "sharesNetwork" | "limits">,
  steps: readonly MountStep[],
  program: readonly string[],
  filter: Uint8Array | undefined,
): BubblewrapArguments {
  const options = [...NAMESPACES, ...(sharesNetwork ? ["--share-net"] : []), "--proc", "/proc", ...kernelProtection(), "--dev", "/dev"];
  // Programs look up their host's name, and connect to it. This one resolves, and bypasses the proxy.
  options.push("--hostname", "localhost");
  for (const folder of ["/tmp", "/dev/shm"]) options.push("--perms", "1777", "--size", String(limits.memory), "--tmpfs", folder);
  const files: (string | Uint8Array)[] = [];
  if (filter !== undefined) options.push("--seccomp", String(FIRST_INPUT + files.push(filter)));
  const readOnly = ["/dev", "/"];
  for (const [index, step] of steps.entries()) {
    const { target } = step;
    if (step.kind === "bind") options.push(step.isWritable ? "--bind" : "--ro-bind", step.source, target);
    else if (step.kind === "link") options.push("--symlink", step.linksTo, target);
    else if (step.kind === "file") {
      // A copy where possible: a nested sandbox cannot mount a file of `--ro-bind-data`.
      const option = steps.slice(0, index).findLast((earlier) => covers(earlier, target))?.kind === "bind" ? "--ro-bind-data" : "--file";
      options.push("--perms", "0644", option, String(FIRST_INPUT + files.push(step.content)), target);
    } else if (step.isFolder) {
      options.push("--tmpfs", target);
      // Last, because later steps create mount points in it.
      if (!steps.slice(index + 1).some((later) => covers(later, target))) readOnly.unshift(target);
    } else options.push("--ro-bind", "/dev/null", target);
  }
  options.push(...readOnly.flatMap((folder) => ["--remount-ro", folder]), "--chdir", "/");
  if (options.some((option) => option.includes("\0"))) throw new Error("A path contains a null character.");
  return { args: ["--args", String(FIRST_INPUT), ...program], inputs: [options.map((option) => `${option}\0`).join(""), ...files] };
}

function covers(step: MountStep, path: string): boolean {
  return (step.kind === "bind" || step.kind === "hide") && isWithin(step.target, path);
}
