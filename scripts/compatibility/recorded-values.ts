import { readFile } from "node:fs/promises";
import type { TenantData } from "./read-data.ts";
import { RELEASED } from "./releases.ts";

/** Time in ms between the last recorded event and the start of the gateway that opens the data. */
const DOWNTIME_MS = 3_600_000;

/** Returns the values that a version has read from its data. */
export async function recordedValues(version: string, file = "expected.json"): Promise<TenantData> {
  return JSON.parse(await readFile(new URL(`${version}/${file}`, RELEASED), "utf8")) as TenantData;
}

/** Returns the offset in ms that sets a clock to shortly after a recording. A week later, its unused uploads have expired. */
export function clockOffset({ sessions }: TenantData): number {
  const times = Object.values(sessions).flatMap(({ events = [] }) => events.map((event) => (event as { ts: number }).ts));
  return Math.max(...times) + DOWNTIME_MS - Date.now();
}
