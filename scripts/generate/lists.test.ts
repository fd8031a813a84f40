import { expect, test } from "vitest";
import { migrationList, withImports } from "./lists.ts";

test("the spec imports new files last, drops deleted ones, and keeps the order of the others", () => {
  const main = (...names: string[]) =>
    `import "a-library";\n\n${names.map((name) => `import "./rest/${name}.tsp";\n`).join("")}\nusing A;\n`;
  const paths = ["a", "b", "z"].map((name) => `spec/rest/${name}.tsp`);
  expect(withImports(main("z", "deleted", "b"), paths)).toBe(main("z", "b", "a"));
});

test("every object that a file of migrations exports is listed", () => {
  const source = "export const A = {\n};\nexport const B: Migration = { sql };\nexport const TEXT = ``;\nconst C = {};";
  const list = migrationList(new Map([["server/features/notes/notes-migration.ts", source]]));
  expect(list).toContain('import { B } from "./notes/notes-migration.ts";');
  expect(list).toContain("= [\n  A,\n  B,\n];");
});
