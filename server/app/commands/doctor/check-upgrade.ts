import type { Registries } from "../../../cluster/operators/with-registries.ts";
import type { Config } from "../../../core/config/environment.ts";
import type { Finding } from "../../../core/observability/finding.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { MIGRATIONS } from "../../../features/migrations.ts";
import { withDatabase } from "../backup/database-copies.ts";

/** An upgrade note of the changelog, with the rows of a registry that show that it concerns a tenant. */
interface UpgradeNote {
  /** The bold words with which the note begins. */
  readonly title: string;
  readonly table: string;
  readonly condition: string;
  readonly remedy: string;
  readonly needsBucket?: boolean;
}

/** The notes about installations. The data does not show whom the notes about programs concern. */
export const UPGRADE_NOTES: readonly UpgradeNote[] = [
  {
    title: "Sessions from pull requests",
    table: "sessions",
    condition: `archived = 0 AND source LIKE '%"pullRequest":%'`,
    remedy: "They use the base's settings for agents until somebody accepts their version. Accept it with: diminuendo sessions trust",
  },
  {
    title: "Reviews and comparisons of other people's work",
    table: "personal_credentials",
    condition: "TRUE",
    remedy: "They no longer use personal keys. Give the tenant its own key for the agents that review and compare.",
  },
  {
    title: "Automations",
    table: "automations",
    condition: "TRUE",
    remedy: "A turn that did nothing now fails its run, and a run waits for background work and at a usage limit.",
  },
  {
    title: "A room's agent with `visitors`",
    table: "room_agents",
    condition: `visitor_use IS NOT NULL AND names LIKE '%"*"%'`,
    remedy: `It no longer gets the events of members by "*". Name those that it needs, and archive its session if it has received staff notes.`,
  },
  {
    title: "An issue in Linear",
    table: "integrations",
    condition: `settings LIKE '%"doneState":%'`,
    remedy: "If its session has a repository, it moves to its doneState only once it has an open pull request.",
  },
  {
    title: "Exports",
    table: "transfers",
    condition: "kind = 'export'",
    remedy: "They now include dependencies and caches that no set-up command rebuilds, and can be larger.",
  },
  {
    title: "In a cluster with a bucket",
    table: "sessions",
    condition: "TRUE",
    remedy: "backup, cluster export and drain fail while files are only on a worker's disk. Check the scripts that run them.",
    needsBucket: true,
  },
];

/** Number of migrations since the release from which `UPGRADE_NOTES` lead. */
const MIGRATIONS_SINCE_NOTES = 2;
/** Time after the last session of the previous version for which the notes are reported, in ms. */
const REPORTED_MS = 30 * 24 * 3_600_000;
/** Number of tenants that a finding names. */
const NAMED = 5;

const check = "upgrade notes";
const BACK_UP: Finding = {
  check,
  status: "warning",
  message: "An earlier version has written the data, and this version will migrate it.",
  remedy: "Run diminuendo backup FILE --include-keys first. In a cluster, use the earlier version for that.",
};
const SKIPS_RELEASES: Finding = {
  check,
  status: "warning",
  message: "The data is older than the previous release.",
  remedy: "Read the notes of each release since, in docs/operate/upgrading.md and CHANGELOG.md.",
};

/** Reports the upgrade notes that concern this installation, before the upgrade and for up to 30 days after it. Changes nothing. */
export async function checkUpgrade({ dataDir, cluster }: Pick<Config, "dataDir" | "cluster">, now = Date.now()): Promise<Finding[]> {
  const find = (registries: Registries) => findNotes(registries, Boolean(cluster?.filesBucket), now);
  try {
    if (cluster === null) return await find(await localRegistries(new Layout(dataDir)));
    const { withRegistries } = await import("../../../cluster/operators/with-registries.ts");
    return (await withRegistries(cluster, find)) ?? [];
  } catch (error) {
    return [{ check, status: "warning", message: `The upgrade notes could not be checked: ${(error as Error).message}` }];
  }
}

async function findNotes({ pending, tenantsWith }: Registries, hasBucket: boolean, now: number): Promise<Finding[]> {
  // Older data lacks some of the tables.
  if (pending > MIGRATIONS_SINCE_NOTES) return [BACK_UP, SKIPS_RELEASES];
  const findings = pending === 0 ? [] : [BACK_UP];
  // Only earlier versions create a session without an authorship.
  const isRecent = `authorship IS NULL AND created_at > ${now - REPORTED_MS}`;
  if (pending < MIGRATIONS_SINCE_NOTES && (await tenantsWith("sessions", isRecent)).length === 0) return findings;
  for (const { title, table, condition, remedy, needsBucket } of UPGRADE_NOTES) {
    const tenants = needsBucket && !hasBucket ? [] : await tenantsWith(table, condition);
    const names = tenants.slice(0, NAMED).join(", ") + (tenants.length > NAMED ? ` and ${tenants.length - NAMED} more` : "");
    if (names !== "") findings.push({ check, status: "warning", message: `The upgrade note "${title}" concerns ${names}.`, remedy });
  }
  return findings;
}

/** A registry is migrated on its first use. Those that are behind the others are therefore unused, and are left out. */
async function localRegistries(layout: Layout): Promise<Registries> {
  const read = (tenantId: string, sql: string) =>
    withDatabase(layout.registry(tenantId), (registry) => registry.prepare(sql).pluck().get());
  const tenantIds = layout.tenantIds().sort();
  const byVersion = Map.groupBy(tenantIds, (tenantId) => Number(read(tenantId, "PRAGMA user_version")));
  const newest = byVersion.size === 0 ? MIGRATIONS.registry.length : Math.max(...byVersion.keys());
  return {
    pending: Math.max(0, MIGRATIONS.registry.length - newest),
    tenantsWith: async (table, condition) =>
      (byVersion.get(newest) ?? []).filter((tenantId) => read(tenantId, `SELECT 1 FROM ${table} WHERE ${condition}`) !== undefined),
  };
}
