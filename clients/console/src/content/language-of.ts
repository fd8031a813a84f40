/** Returns the name by which `highlight` knows the language of a file: its extension, or a whole name such as `makefile`. Pure. */
export function languageOf(path: string): string {
  return (/[^./]*$/.exec(path)?.[0] ?? "").toLowerCase();
}
