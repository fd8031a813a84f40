/** Returns a script as one line, which the command of a process has to be. Shells of POSIX and fish read it alike. */
export function onOneLine(script: string): string {
  if (!script.includes("\n")) return script;
  // Fish treats a backslash between single quotes as an escape, so it stands between double quotes.
  const quoted = script.split("\n").map((line) => `'${line.replace(/['\\]/g, (char) => (char === "'" ? `'"'"'` : String.raw`'"\\"'`))}'`);
  return String.raw`eval "$(printf '%s\n' ${quoted.join(" ")})"`;
}
