import bash from "highlight.js/lib/languages/bash";
import css from "highlight.js/lib/languages/css";
import diff from "highlight.js/lib/languages/diff";
import go from "highlight.js/lib/languages/go";
import json from "highlight.js/lib/languages/json";
import python from "highlight.js/lib/languages/python";
import rust from "highlight.js/lib/languages/rust";
import sql from "highlight.js/lib/languages/sql";
import typescript from "highlight.js/lib/languages/typescript";
import xml from "highlight.js/lib/languages/xml";
import yaml from "highlight.js/lib/languages/yaml";
import { createLowlight } from "lowlight";

/** A part of highlighted code: text, or parts with a class. */
export type CodeNode = string | { readonly className: string; readonly children: readonly CodeNode[] };

type TreeNode = ReturnType<typeof lowlight.highlight>["children"][number];

const lowlight = createLowlight({ bash, css, diff, go, json, python, rust, sql, typescript, xml, yaml });
lowlight.registerAlias({ bash: ["console", "shell"], typescript: ["javascript", "js", "jsx", "mjs", "cjs"], json: ["jsonc", "json5"] });

/** Returns code with classes for its colours; null for an unknown language. Pure. */
export function highlight(code: string, language: string): readonly CodeNode[] | null {
  const name = language.toLowerCase();
  return lowlight.registered(name) ? lowlight.highlight(name, code).children.map(nodeOf) : null;
}

function nodeOf(node: TreeNode): CodeNode {
  if (node.type === "text") return node.value;
  if (node.type !== "element") return "";
  const { className } = node.properties;
  return { className: Array.isArray(className) ? className.join(" ") : "", children: node.children.map(nodeOf) };
}
