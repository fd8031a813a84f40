import bash from "highlight.js/lib/languages/bash";
import c from "highlight.js/lib/languages/c";
import cpp from "highlight.js/lib/languages/cpp";
import csharp from "highlight.js/lib/languages/csharp";
import css from "highlight.js/lib/languages/css";
import diff from "highlight.js/lib/languages/diff";
import dockerfile from "highlight.js/lib/languages/dockerfile";
import go from "highlight.js/lib/languages/go";
import ini from "highlight.js/lib/languages/ini";
import java from "highlight.js/lib/languages/java";
import json from "highlight.js/lib/languages/json";
import kotlin from "highlight.js/lib/languages/kotlin";
import makefile from "highlight.js/lib/languages/makefile";
import markdown from "highlight.js/lib/languages/markdown";
import php from "highlight.js/lib/languages/php";
import python from "highlight.js/lib/languages/python";
import ruby from "highlight.js/lib/languages/ruby";
import rust from "highlight.js/lib/languages/rust";
import scss from "highlight.js/lib/languages/scss";
import sql from "highlight.js/lib/languages/sql";
import swift from "highlight.js/lib/languages/swift";
import typescript from "highlight.js/lib/languages/typescript";
import xml from "highlight.js/lib/languages/xml";
import yaml from "highlight.js/lib/languages/yaml";
import { createLowlight } from "lowlight";

/** A part of highlighted code: text, or parts with a class. */
export type CodeNode = string | { readonly className: string; readonly children: readonly CodeNode[] };

type TreeNode = ReturnType<typeof lowlight.highlight>["children"][number];

const lowlight = createLowlight({ bash, css, diff, go, json, python, rust, sql, typescript, xml, yaml });
lowlight.register({ c, cpp, csharp, dockerfile, ini, java, kotlin, makefile, markdown, php, ruby, scss, swift });
lowlight.registerAlias({ bash: ["console", "shell"], typescript: ["javascript", "js", "jsx", "mjs", "cjs"], json: ["jsonc", "json5"] });

/** Returns code with classes for its colours; null for an unknown language. Pure. */
export function highlight(code: string, language: string): readonly CodeNode[] | null {
  const name = language.toLowerCase();
  return lowlight.registered(name) ? lowlight.highlight(name, code).children.map(codeNode) : null;
}

function codeNode(node: TreeNode): CodeNode {
  if (node.type === "text") return node.value;
  if (node.type !== "element") return "";
  const { className } = node.properties;
  return { className: Array.isArray(className) ? className.join(" ") : "", children: node.children.map(codeNode) };
}
