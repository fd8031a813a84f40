import { minifySync, transformSync } from "rolldown/utils";
import type { Plugin } from "vite";
import type { Content } from "./output.ts";

/**
 * The module of the SDK that changes with every endpoint. It is compiled alone, and put in front of the chunk that uses it. So a change
 * of an endpoint needs no build of the console, and renames nothing in it.
 */
export const RESOURCES = "clients/typescript/src/generated/rest-resources.ts";

/** Exports that the console uses. The build fails if it imports anything else. */
const EXPORTS = "{ EVENT_STREAM_ROUTES, RestResources }";
/** Function that returns these exports. */
const FUNCTION = "$restResources";

/** Replaces the module by a call of the function. */
export const withoutResources: Plugin = {
  name: "without-resources",
  enforce: "pre",
  transform: {
    filter: { id: /\/generated\/rest-resources\.ts$/ },
    handler: () => `export const ${EXPORTS} = /* @__PURE__ */ ${FUNCTION}();`,
  },
};

/** Adds the function to the files that call it. */
export function withResources(files: readonly [string, Content][], generated: ReadonlyMap<string, string>): [string, Content][] {
  const { code } = transformSync(RESOURCES, generated.get(RESOURCES) ?? "", { tsconfig: false });
  if (/^import /m.test(code)) throw new Error(`${RESOURCES} may import only types, because it is compiled alone for the console.`);
  const script = minifySync("resources.js", `function ${FUNCTION}() {\n${code.replaceAll(/^export /gm, "")}\nreturn ${EXPORTS};\n}`, {
    module: false,
  });
  const [error] = script.errors;
  if (error !== undefined) throw new Error(`${RESOURCES} cannot be compiled alone for the console: ${error.message}`);
  return files.map(([path, content]) => [
    path,
    typeof content === "string" && content.includes(`${FUNCTION}()`) ? `${script.code}\n${content}` : content,
  ]);
}
