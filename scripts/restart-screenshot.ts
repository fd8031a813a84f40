/*
 * Takes the screenshot of a turn that continues while its gateway is killed, for the README: node scripts/restart-screenshot.ts
 *
 * The agent is that of the conformance suite, which writes the text of its prompt. Everything else is what a terminal shows.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { startBrowser } from "./bench/browser.ts";
import { startGateway } from "./bench/gateway-process.ts";
import { inTemporaryFolder } from "./bench/processes.ts";
import { ROOT } from "./build/bundles.ts";

const PROMPT = "Explain how rain forms";
const ANSWER =
  `Water evaporates from seas, lakes and soil, and rises as vapour with warm air. Higher up the air is colder, and cold air holds
less vapour: it condenses on tiny grains of dust or salt. Millions of these droplets make a cloud. They collide and merge, or freeze and
grow as ice, until they are too heavy for the rising air. Then they fall, and melt on the way down if it is warm enough.`.replaceAll(
    "\n",
    " ",
  );
/** Time after which the gateway is killed, in ms. */
const KILL_MS = 2_500;

interface Terminal {
  readonly before: string;
  readonly after: string;
}

/** Runs the turn, kills the gateway in the middle, and starts it again. Returns what was printed before and after. */
async function runTurn(folder: string): Promise<Terminal> {
  const agents = join(folder, "agents.json");
  const args = [join(ROOT, "conformance/agent/main.ts")];
  await writeFile(agents, JSON.stringify({ writer: { runtime: "acp", command: process.execPath, args } }));
  const start = (port: number) => startGateway(join(folder, "data"), port, { AGENTS_FILE: agents });
  const first = await start(0);
  const printed = { before: "", after: "" };
  let part: keyof Terminal = "before";
  const command = ["run", "--url", `http://127.0.0.1:${first.port}`, "--agent", "writer", `words 80 ${ANSWER}`];
  const run = spawn(process.execPath, [join(ROOT, "clients/cli/diminuendo.js"), ...command], { stdio: ["ignore", "pipe", "inherit"] });
  run.stdout.on("data", (data) => {
    printed[part] += String(data);
  });
  const ended = once(run, "exit");
  await once(run.stdout, "data");
  await new Promise((resolve) => setTimeout(resolve, KILL_MS));
  await first.end();
  part = "after";
  const second = await start(first.port);
  await ended;
  second.child.kill("SIGTERM");
  await once(second.child, "exit");
  return printed;
}

function page({ before, after }: Terminal): string {
  return `<!doctype html><meta charset="utf-8"><style>
    body { margin: 0; padding: 20px; width: 980px; background: #10131a; color: #d7dce5; font: 15px/1.55 "DejaVu Sans Mono", monospace }
    section { border: 1px solid #2b3342; border-radius: 8px; padding: 14px 18px; margin-bottom: 14px; background: #161b25 }
    b { color: #8fd3ff; font-weight: normal } i { color: #7f8aa0; font-style: normal } mark { background: none; color: #9fe8a8 }
  </style>
  <section><b>$ diminuendo run "${PROMPT}"</b><br>${before}<mark>${after}</mark></section>
  <section><b>$ kill -9 $(lsof -ti tcp:8080 -s tcp:listen)</b> &nbsp; <i># in the middle of the answer</i><br><b>$ npm start</b><br>
  Diminuendo listens on http://127.0.0.1:8080</section>
  <i><mark>Green</mark>: received after the restart.</i>`;
}

await inTemporaryFolder(async (folder) => {
  const terminal = await runTurn(folder);
  if ((terminal.before + terminal.after).trim() !== ANSWER) throw new Error("The answer is not the text that the agent has written.");
  const browser = await startBrowser();
  try {
    const tab = await browser.newPage({ viewport: { width: 1020, height: 300 } });
    await tab.setContent(page(terminal));
    await tab.screenshot({ path: join(ROOT, "docs/images/restart.png"), fullPage: true });
  } finally {
    await browser.close();
  }
}, 10 * 60_000);
