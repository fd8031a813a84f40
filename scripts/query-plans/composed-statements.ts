import type { AuditName, EncryptedColumn } from "../../server/core/modules/module.ts";
import { type EntryFilter, JournalReader } from "../../server/features/audit/journal-reader.ts";
import { sealedColumn } from "../../server/features/credentials/sealed-column.ts";
import { AUDITED_FILE_NAME } from "../../server/files/uploads/file-rows.ts";

/* Statements whose tables and columns modules name at run time, which `findStatements` misses. */

/** Parses an object of the source whose values are strings. */
function parse<Fields>(literal: string): Fields {
  return JSON.parse(
    literal
      .replace(/(\w+): /g, '"$1": ')
      .replace(/,\s*\}/, "}")
      .replace("AUDITED_FILE_NAME", JSON.stringify(AUDITED_FILE_NAME)),
  );
}

/** Returns the `auditNames` of all modules. @param code source by path */
export function auditNames(code: ReadonlyMap<string, string>): AuditName[] {
  const lists = [...code.values()].flatMap((source) => source.match(/\bauditNames: [^\]]+/g) ?? []);
  return lists.flatMap((list) => (list.match(/\{[^}]+\}/g) ?? [list]).map(parse<AuditName>));
}

/** Returns the statements that read the audit. */
export async function auditTexts(names: readonly AuditName[], filter: EntryFilter = {}): Promise<string[]> {
  const texts: string[] = [];
  const query = async <Row>(_: unknown, sql: string): Promise<Row[]> => {
    texts.push(sql);
    return [{ oldest: 1, newest: 1 } as Row];
  };
  const reader = new JournalReader({ query, applyWal: async () => undefined }, () => names);
  for (const order of ["oldest", "newest"] as const)
    await reader.read("acme", { ...filter, scope: { kind: "audit", userId: "ada" }, order, start: undefined, limit: 1 });
  return texts;
}

/** Returns the statements of a key rotation for the `encryptedColumns` of all modules. @param code source by path */
export async function rotationTexts(code: ReadonlyMap<string, string>): Promise<string[]> {
  const texts: string[] = [];
  const storage: Parameters<typeof sealedColumn>[0] = {
    async query<Row>(_: unknown, sql: string) {
      texts.push(sql);
      return [{} as Row];
    },
    transact: async (_, statements) => statements.map(({ sql }) => texts.push(sql)),
  };
  for (const literal of [...code.values()].flatMap((source) => source.match(/\{\s+table: "\w+",\s+column: [^}]+\}/g) ?? [])) {
    for (const record of await sealedColumn(storage, parse<EncryptedColumn>(literal))("acme")) await record.replace("");
  }
  return texts;
}
