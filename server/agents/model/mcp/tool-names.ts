/** Longest name of a tool that all endpoints accept. */
const LENGTH = 64;

/**
 * Returns a name for each tool of several servers: unique, and with letters, digits, `_` and `-` only, as endpoints want it. Pure.
 *
 * @param tools names of the server and of the tool
 */
export function toolNames(tools: readonly (readonly [server: string, tool: string])[]): string[] {
  const taken = new Set<string>();
  return tools.map(([server, tool]) => {
    // Gemini rejects names that start with a digit or a hyphen.
    const wanted = `${plain(server).slice(0, LENGTH / 3)}_${plain(tool)}`.replace(/^[\d-]/, "_$&");
    let name = wanted.slice(0, LENGTH);
    for (let count = 2; taken.has(name); count++) name = `${wanted.slice(0, LENGTH - String(count).length - 1)}_${count}`;
    taken.add(name);
    return name;
  });
}

function plain(name: string): string {
  return name.replace(/[^A-Za-z0-9_-]+/g, "_");
}
