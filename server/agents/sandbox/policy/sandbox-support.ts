import type { SandboxConfig } from "../../../core/config/sandbox.ts";
import { findProgram } from "../../agent-problems.ts";
import type { Launcher } from "../../process/isolation.ts";

/** Result of the test at startup. */
export type SandboxSupport = { readonly launcher: Launcher } | { readonly launcher: null; readonly detail: string };

export async function testSandboxSupport({ mode, command }: SandboxConfig): Promise<SandboxSupport> {
  if (mode === "off") return { launcher: null, detail: "" };
  if (command !== null) return { launcher: { kind: "command", words: command } };
  const program = await findProgram("bwrap", process.env["PATH"] ?? "");
  return program === null ? { launcher: null, detail: "no bwrap" } : { launcher: { kind: "bubblewrap", program } };
}
