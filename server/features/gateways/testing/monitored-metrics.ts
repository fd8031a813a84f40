import { readFileSync } from "node:fs";

/** Returns the names of the metrics in the alert rules and the dashboard. */
export function monitoredMetrics(): string[] {
  return ["alerts.yaml", "dashboard.json"]
    .map((name) => readFileSync(new URL(`../../../../deploy/monitoring/${name}`, import.meta.url), "utf8"))
    .flatMap((text) => text.match(/\b(diminuendo|process|nodejs)_\w+/g) ?? [])
    .map((name) => name.replace(/_bucket$/, ""));
}
