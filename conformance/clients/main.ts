import { parseArgs } from "node:util";
import { runScenario } from "./run-scenario.ts";
import { readScenarios, type Scenario } from "./scenario.ts";
import { readFailures, type TransportFailure } from "./transport/failure-table.ts";
import { RealGateway } from "./transport/real-gateway.ts";
import { runFailure } from "./transport/run-failure.ts";

/** Result of a scenario. */
interface ScenarioResult {
  readonly name: string;
  readonly title: string;
  readonly ok: boolean;
  readonly failure?: string;
}

const USAGE = "node conformance/clients/main.ts --client COMMAND [--only GLOB]… [--jobs N] [--timeout-ms N] [--report text|json]";

process.exitCode = await main(process.argv.slice(2));

async function main(parameters: string[]): Promise<number> {
  const options = read(parameters);
  const scenarios = options === null ? [] : [...readFailures(options.only), ...readScenarios(options.only)];
  if (options === null || scenarios.length === 0) {
    process.stderr.write(options === null ? `Usage: ${USAGE}\n` : "No scenario matches --only.\n");
    return 2;
  }
  const verdicts: ScenarioResult[] = [];
  const remaining = [...scenarios];
  const gateway = new RealGateway();
  const work = async () => {
    for (let scenario = remaining.shift(); scenario !== undefined; scenario = remaining.shift()) {
      const verdict = await judge(scenario, gateway, options.client, options.timeoutMs);
      verdicts.push(verdict);
      if (options.report === "text") process.stdout.write(resultLine(verdict));
    }
  };
  await Promise.all(Array.from({ length: options.jobs }, work)).finally(() => gateway.stop());
  const failed = verdicts.filter(({ ok }) => !ok).length;
  const passed = verdicts.length - failed;
  verdicts.sort((one, other) => one.name.localeCompare(other.name));
  const report = options.report === "json" ? JSON.stringify({ passed, failed, scenarios: verdicts }) : `${passed} passed, ${failed} failed`;
  process.stdout.write(`${report}\n`);
  return failed === 0 ? 0 : 1;
}

async function judge(
  scenario: Scenario | TransportFailure,
  gateway: RealGateway,
  client: readonly string[],
  timeoutMs: number,
): Promise<ScenarioResult> {
  const failure =
    "steps" in scenario ? await runScenario(scenario, client, timeoutMs) : await runFailure(scenario, gateway, client, timeoutMs);
  const { name, title } = scenario;
  return { name, title, ok: failure === null, ...(failure === null ? {} : { failure }) };
}

function resultLine({ name, title, failure }: ScenarioResult): string {
  return failure === undefined ? `ok      ${name}: ${title}\n` : `FAILED  ${name}: ${title}\n        ${failure}\n`;
}

/** Parses the command line; returns null if it is invalid. */
function read(parameters: string[]) {
  try {
    const { values } = parseArgs({
      args: parameters,
      options: {
        client: { type: "string" },
        only: { type: "string", multiple: true, default: [] },
        jobs: { type: "string", default: "4" },
        "timeout-ms": { type: "string", default: "15000" },
        report: { type: "string", default: "text" },
      },
    });
    const jobs = Number(values.jobs);
    const timeoutMs = Number(values["timeout-ms"]);
    const client = (values.client ?? "").split(" ").filter((word) => word !== "");
    const isProper = client.length > 0 && jobs >= 1 && timeoutMs > 0 && ["text", "json"].includes(values.report);
    return isProper ? { client, only: values.only, jobs, timeoutMs, report: values.report } : null;
  } catch {
    return null;
  }
}
