import { parseSync } from "rolldown/utils";

/** Declarations of the bundler's output whose values stay the same. It uses `var` for classes, enums and CommonJS modules. */
const CONSTANT = /(?<=^(?:const|(?:async )?function\*?) )[\w$]+|(?<=^var )[\w$]+(?= = |;\n\(function)|(?<=^const \{ ).*(?= \} = )/gm;

/**
 * Moves the code of a bundled module into a script for `runScript`, in which each line keeps its number. The module keeps its imports
 * and exports.
 *
 * @param file the script's name, in the folder of the module
 * @throws if the module exports a variable, because importers would not see its changes
 */
export function splitScript(code: string, file: string): { module: string; script: string } {
  const { staticImports, staticExports, dynamicImports, importMetas } = parseSync(file, code, { sourceType: "module" }).module;
  const imported = staticImports.flatMap(({ entries }) => entries.map(({ localName }) => localName.value));
  const exported = [...new Set(staticExports.flatMap(({ entries }) => entries.flatMap(({ localName }) => localName.name ?? [])))];
  const constants = new Set(code.match(CONSTANT)?.flatMap((names) => names.split(/[:,] /)));
  const variables = exported.filter((name) => !constants.has(name));
  if (variables.length > 0) throw new Error(`${file} exports variables: ${variables.join(", ")}. Export functions that return them.`);

  const declarations = [...staticImports, ...staticExports];
  const edits = [
    ...declarations.map(({ start, end }) => ({ start, end, text: code.slice(start, end).replace(/.+/g, "") })),
    ...dynamicImports.map(({ start }) => ({ start, end: start, text: "__" })),
    ...importMetas.map(({ start, end }) => ({ start, end, text: "__meta" })),
  ].sort((one, other) => one.start - other.start);
  const body = edits.map(({ start, text }, index) => code.slice(edits[index - 1]?.end, start) + text).join("");
  const rest = code.slice(edits.at(-1)?.end);
  return {
    script: `"use strict"; (function (__meta, __import, ${imported}) { ${body}${rest}\nreturn [${exported}]; })\n`,
    module: `import { runScript as __runScript } from "../../packages/bundle/code-cache.js";
${declarations.map(({ start, end }) => code.slice(start, end)).join("\n")}
const __run = __runScript(new URL("./${file}", import.meta.url));
const [${exported}] = __run(import.meta, (name, options) => import(name, options), ${imported});
`,
  };
}
