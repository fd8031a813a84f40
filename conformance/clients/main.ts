import { parseArgs } from "node:util";
import { DriverPool } from "./driver-pool.ts";
import { judge, type ScenarioResult } from "./judge.ts";
import { readScenarios } from "./scenario.ts";
import { readFailures } from "./transport/failure-table.ts";
import { RealGateway } from "./transport/real-gateway.ts";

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
  const drivers = new DriverPool(options.client, options.timeoutMs);
  const work = async () => {
    for (let scenario = remaining.shift(); scenario !== undefined; scenario = remaining.shift()) {
      const verdict = await judge(scenario, gateway, drivers);
      verdicts.push(verdict);
      if (options.report === "text") process.stdout.write(resultLine(verdict));
    }
  };
  await Promise.all(Array.from({ length: options.jobs }, work)).finally(() => Promise.all([gateway.stop(), drivers.close()]));
  const failed = verdicts.filter(({ ok }) => !ok).length;
  const skipped = verdicts.filter((verdict) => verdict.skipped).length;
  const passed = verdicts.length - failed - skipped;
  verdicts.sort((one, other) => one.name.localeCompare(other.name));
  const report =
    options.report === "json"
      ? JSON.stringify({ passed, failed, skipped, scenarios: verdicts })
      : `${passed} passed, ${failed} failed, ${skipped} skipped`;
  process.stdout.write(`${report}\n`);
  return failed === 0 ? 0 : 1;
}

function resultLine({ name, title, failure, skipped, lacks }: ScenarioResult): string {
  if (failure !== undefined) return `FAILED  ${name}: ${title}\n        ${failure}\n`;
  if (skipped) return `skipped ${name}: needs ${lacks?.join(", ")}\n`;
  return `ok      ${name}: ${title}${lacks === undefined ? "" : ` (skipped: ${lacks.join(", ")})`}\n`;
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
