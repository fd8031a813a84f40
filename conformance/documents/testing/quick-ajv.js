// Preloaded into the tools. They compile thousands of schemas and use most of them once, so optimizing the code takes longer than it
// saves. This is Ajv's option `code.optimize: false`, which they do not offer.
import codegen from "ajv/dist/compile/codegen/index.js";

codegen.CodeGen.prototype.optimize = () => {};
