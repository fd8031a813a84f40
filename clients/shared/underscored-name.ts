/** Name with two underscores on both sides, followed by an extension, a slash or arguments. */
const NAME = /^__[\p{L}\d][\p{L}\d_-]{0,100}__(?=\.[a-z]|[/(])/u;

/** Returns the name with which a text such as `__init__.py` or `__tests__/a` begins. Markdown would read it as emphasis. Pure. */
export function underscoredName(text: string): string | undefined {
  return NAME.exec(text)?.[0];
}
