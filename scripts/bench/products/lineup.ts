import { mkdir, mkdtemp, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { readProc } from "../../../server/agents/process/process-table.ts";
import { API_KEY } from "../../verify-agents/model/model-api.ts";
import { ScriptedModel } from "../../verify-agents/model/scripted-model.ts";
import { AGENTS } from "../../verify-agents/rig/agents.ts";
import { installedCommand } from "../../verify-agents/rig/programs.ts";
import { type Figure, notMeasured } from "../result.ts";
import { forAllSystems, type Lineup } from "../whole/compare.ts";
import { CHECKOUTS } from "../whole/gateway.ts";
import { CLAUDE, enterIsolation } from "../whole/isolated.ts";
import { generateRepository } from "../whole/repository.ts";
import { size } from "../whole/settings.ts";
import { cloudCli } from "./cloudcli.ts";
import { diminuendo } from "./diminuendo.ts";
import { openCode } from "./opencode.ts";
import type { Desk, Product } from "./product.ts";

/** The products that follow the baseline in the lineup. */
export const OTHER_PRODUCTS = [{ name: "CloudCLI" }, { name: "OpenCode" }];

/** Whether a process is Claude Code or its adapter. */
export function isClaude({ pid, name }: { pid: number; name: string }): boolean {
  return name === "claude" || readProc(`${pid}/cmdline`).includes("claude-agent-acp");
}

/**
 * Runs a measurement with this checkout, the baseline and the other products. They share a repository of 5,000 files and a scripted
 * model, and each has its own home folder. For programs that `runIsolated` starts with the command of CloudCLI.
 */
export async function withProducts(measure: (products: Lineup<Product>) => Promise<Figure[]>): Promise<Figure[]> {
  await enterIsolation();
  const cloudCliCommand = process.argv[2];
  const [cwd, bin, { url }] = [join(tmpdir(), "project"), join(tmpdir(), "bin"), await ScriptedModel.start()];
  await Promise.all([generateRepository(cwd, size(5000, 50)), mkdir(bin)]);
  await Promise.all([symlink(CLAUDE, join(bin, "claude")), symlink(installedCommand("claude").command, join(bin, "claude-agent-acp"))]);
  const PATH = [bin, process.env["PATH"]].join(delimiter);
  const desk = async (variables: Desk["env"]) => ({
    cwd,
    env: { PATH, HOME: await mkdtemp(join(tmpdir(), "home-")), TMPDIR: tmpdir(), ...variables },
  });
  const ofClaude = { ...AGENTS.claude(url).entry.env, ANTHROPIC_API_KEY: API_KEY };
  const figures = await measure([
    ...(await forAllSystems(CHECKOUTS, async (checkout) => diminuendo(checkout, await desk(ofClaude)))),
    cloudCliCommand ? cloudCli(cloudCliCommand, await desk(ofClaude)) : undefined,
    openCode(await desk({ ...AGENTS.opencode(url).entry.env, OPENAI_API_KEY: API_KEY })),
  ]);
  return cloudCliCommand ? figures : [...figures, notMeasured("beside CloudCLI", "it is not installed")];
}
