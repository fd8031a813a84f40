import { globSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { sourceFile } from "./emit/source-file.ts";

const MAIN = "spec/main.tsp";
const SPEC_FILES = "spec/{common,gateway,rest,acp,requirements,routes}/**/*.tsp";
const IMPORTS = /(?:^import "\.\/.+";\n)+/m;
/** Files in which features declare their migrations. */
export const MIGRATION_FILES = "server/**/*-migration.ts";
const MIGRATION = /^export const (\w+)(?:: Migration)? = \{/gm;

/** Returns the files that list other source files, by path. */
export function emitLists(root: string): Map<string, string> {
  const read = (path: string) => readFileSync(join(root, path), "utf8");
  const find = (pattern: string) =>
    globSync(pattern, { cwd: root })
      .map((path) => path.replaceAll("\\", "/"))
      .sort();
  return new Map([
    [MAIN, withImports(read(MAIN), find(SPEC_FILES))],
    ["server/features/migrations.ts", migrationList(new Map(find(MIGRATION_FILES).map((path) => [path, read(path)])))],
  ]);
}

/** Makes the spec import exactly these files. The imports keep their order, which is that of the reference, and new ones come last. */
export function withImports(main: string, paths: readonly string[]): string {
  const wanted = paths.map((path) => `import "./${posix.relative("spec", path)}";\n`);
  return main.replace(IMPORTS, (lines) => [...new Set([...lines.split(/^/m), ...wanted])].filter((line) => wanted.includes(line)).join(""));
}

/** Returns the module that lists every object which the files export. @param files source by path */
export function migrationList(files: ReadonlyMap<string, string>): string {
  const found = [...files].flatMap(([path, source]) =>
    [...source.matchAll(MIGRATION)].map(([, name]) => ({ name, from: posix.relative("server/features", path).replace(/^\w/, "./$&") })),
  );
  return sourceFile(
    MIGRATION_FILES,
    `import { type Migration, orderMigrations } from "../core/storage/schema/schema.ts";
${found.map(({ name, from }) => `import { ${name} } from "${from}";`).join("\n")}`,
    `/** The migrations that features declare. They are listed apart from the modules, because storage opens before any module exists. */
export const DECLARED_MIGRATIONS: readonly Migration[] = [
${found.map(({ name }) => `  ${name},`).join("\n")}
];`,
    `/** The migrations of all databases. */
export const MIGRATIONS = orderMigrations(DECLARED_MIGRATIONS);`,
  );
}
