import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { withTimeout } from "../../../../packages/async/timeout.ts";
import type { SandboxConfig } from "../../../core/config/sandbox.ts";
import { sharesNetwork } from "../../../core/security/host-rules.ts";
import { findProgram } from "../../agent-problems.ts";
import type { Isolation, Launcher } from "../../process/isolation.ts";
import { minimalEnvironment } from "../../process/process-environment.ts";
import { readProc } from "../../process/process-table.ts";
import { NO_LAUNCH_SETTINGS } from "../../runtime/agent-runtime.ts";
import { createSandbox } from "../create-sandbox.ts";
import { SandboxOpenError } from "../sandbox-run.ts";
import { type Explanation, explainBubblewrap, FAILURES } from "./explanations.ts";

/** Time limit of the test, in ms. A container engine may have to start its daemon first. */
const TEST_MS = { bubblewrap: 15_000, command: 60_000 };
/** The test has its own limits, so that neither a low limit nor a full disk switches sandboxes off. */
const TEST_LIMITS = { processes: 1024, memory: 1024 ** 3, diskReserve: 0 };
const MAX_DETAIL_LENGTH = 1000;

export interface SandboxFailure extends Explanation {
  /** The launcher's own message, for the operator only. Empty if there is none. */
  readonly detail: string;
}

/** Result of the test at startup. Both fields are null with `SANDBOX=off`. */
export type SandboxSupport =
  /** `proxyReason` is set if the network of sandboxes needs proxy variables. */
  | { readonly launcher: Launcher; readonly failure: null; readonly proxyReason?: string | undefined }
  | { readonly launcher: null; readonly failure: SandboxFailure | null };

/** The machine that is tested. */
export interface Machine {
  readonly platform: string;
  readonly env: Readonly<NodeJS.ProcessEnv>;
}

/** Finds out whether the machine can start sandboxes, by running a program in one. Never rejects. */
export async function testSandboxSupport(config: SandboxConfig, { platform, env }: Machine = process): Promise<SandboxSupport> {
  if (config.mode === "off") return { launcher: null, failure: null };
  let launcher: Launcher;
  if (config.command === null) {
    if (platform !== "linux") return failed(FAILURES.platform);
    const program = await findProgram("bwrap", env["PATH"] ?? "");
    if (program === null) return failed(FAILURES.missing);
    launcher = { kind: "bubblewrap", program };
  } else launcher = { kind: "command", words: config.command };
  const hosts = sharesNetwork(config.settings.hosts ?? []) ? ["host"] : ["none"];
  try {
    const proxyReason = await runProgram({
      launcher,
      read: [],
      hidden: [],
      hosts,
      sharesNetwork: sharesNetwork(hosts),
      limits: TEST_LIMITS,
    });
    return { launcher, failure: null, proxyReason };
  } catch (error) {
    const detail = error instanceof SandboxOpenError ? error.detail : (error as Error).message;
    const hasSeccomp = /^Seccomp:\s*2$/m.test(readProc("self/status"));
    return failed(launcher.kind === "command" ? FAILURES.command : explainBubblewrap(detail, hasSeccomp), detail);
  }
}

function failed(explanation: Explanation, detail = ""): SandboxSupport {
  return { launcher: null, failure: { ...explanation, detail: detail.replace(/\s+/g, " ").slice(-MAX_DETAIL_LENGTH) } };
}

/** Returns the reason why the sandbox had no transparent network. */
async function runProgram(isolation: Isolation): Promise<string | undefined> {
  let proxyReason: string | undefined;
  const workspace = await mkdtemp(join(tmpdir(), "diminuendo-test-"));
  const ignore = () => undefined;
  const sandbox = createSandbox({
    entry: undefined,
    launchSettings: { ...NO_LAUNCH_SETTINGS, isolation },
    workspace,
    report: ignore,
    warn: ignore,
    extraPart: {
      open: async ({ network }) => {
        if (typeof network === "string") proxyReason = network;
      },
      close: async () => undefined,
    },
  });
  try {
    const command = { command: ": > written", args: [], shell: true, cwd: workspace, env: minimalEnvironment(process.env) };
    const ended = sandbox.start(command).then((program) => {
      program.stdout.resume();
      program.stderr.resume();
      return program.ended;
    });
    const ms = isolation.launcher.kind === "command" ? TEST_MS.command : TEST_MS.bubblewrap;
    await withTimeout(ended, ms, () => new Error(`The sandbox has not run a program within ${ms / 1000} s.`));
    if (!existsSync(join(workspace, "written"))) throw new Error("A program in the sandbox cannot write to its workspace.");
    return proxyReason;
  } finally {
    await sandbox.close();
    await rm(workspace, { recursive: true, force: true });
  }
}
