import type { Finding } from "../../../core/observability/finding.ts";
import { ACCOUNT_CONNECTIONS } from "../../../identity/provider/store/postgres-accounts.ts";
import { CONNECTIONS } from "../database.ts";
import type { DatabaseFacts, SchemaFacts, ServerFacts } from "./facts.ts";

/** The oldest version of PostgreSQL that is supported. */
const OLDEST_VERSION = 15;

/** A condition that must not hold, its description, and the remedy. */
type Rule = readonly [isViolated: boolean, message: string, remedy: string];

/** Judges every assumption that a gateway makes of its database. Pure. */
export function judgeDatabase(facts: DatabaseFacts, isPooled: boolean): Finding[] {
  const { schema, accounts, role, overridden } = facts;
  const answers = `PostgreSQL ${majorOf(facts)} answers${isPooled ? " through a pooler" : ""}.`;
  const overrides = overridden.length === 0 ? "" : ` Gateways override ${overridden.join(", ")} for their own statements.`;
  const ofAccounts = accounts === null ? [] : schemaRules(accounts, facts);
  const lost: Rule = [facts.losesAccounts, "The accounts of this cluster are in the schema identity.", "Remove DATABASE_SCHEMA."];
  const newer: Rule = [facts.isTooNew, "A newer version has migrated the tables.", "Use the newer version of the program."];
  const place = `The tables belong in ${schema.name}${accounts === null ? "" : `, those of accounts in ${accounts.name}`}.`;
  return [
    ...findingsOf("database", serverRules(facts), answers + overrides),
    ...findingsOf("schema", [...schemaRules(schema, facts), ...ofAccounts, lost, newer], place),
    ...(isPooled ? [] : [connections(facts)]),
    facts.bypassesRowSecurity
      ? {
          check: "role",
          status: "warning",
          message: `The role ${role} bypasses row security, so only views keep tenants apart.`,
          remedy: "Use a role without SUPERUSER and BYPASSRLS.",
        }
      : { check: "role", status: "ok", message: `Row security applies to the role ${role}.` },
    durability(facts),
  ];
}

function findingsOf(check: string, rules: readonly Rule[], otherwise: string): Finding[] {
  const remedies = new Map(rules.flatMap(([isViolated, message, remedy]) => (isViolated ? [[message, remedy] as const] : [])));
  if (remedies.size === 0) return [{ check, status: "ok", message: otherwise }];
  return [...remedies].map(([message, remedy]) => ({ check, status: "failed", message, remedy }));
}

function majorOf({ version }: ServerFacts): number {
  return Math.floor(version / 10_000);
}

function serverRules(facts: ServerFacts): Rule[] {
  const { role, database, encoding } = facts;
  const set = (setting: string) => `Run: ALTER ROLE ${role} IN DATABASE ${database} SET ${setting};`;
  if (majorOf(facts) < OLDEST_VERSION)
    return [[true, `PostgreSQL ${majorOf(facts)} is too old.`, `Use version ${OLDEST_VERSION} or newer.`]];
  return [
    [facts.isStandby, "DATABASE_URL leads to a standby.", "Name the primary, or a proxy that follows it."],
    [facts.isReadOnly, "Transactions are read-only by default.", set("default_transaction_read_only = off")],
    [encoding !== "UTF8", `The database has the encoding ${encoding}.`, "Use one that is created with ENCODING 'UTF8' TEMPLATE template0."],
    [!facts.hasLz4, "The server is built without lz4.", "Use a build with it, such as the packages of postgresql.org."],
    [
      !facts.hasPlpgsql,
      `The role ${role} cannot use PL/pgSQL.`,
      `Run: CREATE EXTENSION IF NOT EXISTS plpgsql; GRANT USAGE ON LANGUAGE plpgsql TO ${role};`,
    ],
    [!facts.hasStandardStrings, "Backslashes in strings are escapes.", set("standard_conforming_strings = on")],
  ];
}

function schemaRules({ name, exists, mayCreate, collisions, otherOwners }: SchemaFacts, { role }: ServerFacts): Rule[] {
  if (name === null) return [[true, `The search_path has no schema that the role ${role} may use.`, "Name one in DATABASE_SCHEMA."]];
  const owners = otherOwners.join(", ");
  return [
    [
      !exists && !mayCreate,
      `The schema ${name} does not exist, and the role ${role} may not create it.`,
      `Run: CREATE SCHEMA ${name} AUTHORIZATION ${role};`,
    ],
    [
      exists && !mayCreate,
      `The role ${role} may not create tables in the schema ${name}.`,
      `Name its own schema in DATABASE_SCHEMA, or run: GRANT USAGE, CREATE ON SCHEMA ${name} TO ${role};`,
    ],
    [
      collisions.length > 0,
      `Another program uses names in the schema ${name} that the gateway needs: ${collisions.join(", ")}.`,
      "Move these to another schema, or give a new cluster its own in DATABASE_SCHEMA.",
    ],
    [
      otherOwners.length > 0,
      `Objects of the gateway in the schema ${name} belong to ${owners}, so the role ${role} cannot migrate them.`,
      `Connect as their owner, or make ${role} their owner, for example with pg_restore --no-owner --role=${role}.`,
    ],
  ];
}

function connections({ connectionLimit, gateways, accounts }: DatabaseFacts): Finding {
  const check = "connections";
  const each = Object.values(CONNECTIONS).reduce((sum, count) => sum + count, accounts === null ? 0 : ACCOUNT_CONNECTIONS);
  const needed = each * (gateways + 1);
  const message = `PostgreSQL allows ${connectionLimit} connections. A gateway opens up to ${each}; running gateways: ${gateways}.`;
  if (connectionLimit >= needed) return { check, status: "ok", message };
  const remedy = `To start one, raise max_connections and the CONNECTION LIMIT of role and database to allow ${needed}, or use a pooler.`;
  return { check, status: connectionLimit < each ? "failed" : "warning", message, remedy };
}

function durability({ fsync, synchronousCommit, standbyNames, standbys }: ServerFacts): Finding {
  const check = "durability";
  if (fsync === "off" || synchronousCommit === "off") {
    const message = "PostgreSQL acknowledges commits before they are on its disk. A crash can lose acknowledged events.";
    return { check, status: "warning", message, remedy: "Set fsync and synchronous_commit to on." };
  }
  if (standbyNames === "" || synchronousCommit === "local") {
    const message = "Commits wait for no standby. A failover can lose acknowledged events, unless the storage itself is replicated.";
    return { check, status: "warning", message, remedy: "Set synchronous_standby_names, and synchronous_commit to on." };
  }
  if (standbys === 0) {
    return {
      check,
      status: "failed",
      message: "Commits wait for a synchronous standby, and none is connected.",
      remedy: "Start the standby.",
    };
  }
  return { check, status: "ok", message: "Commits wait for a synchronous standby, which is connected." };
}
