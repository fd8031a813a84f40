/** Longest name of a tool that all endpoints accept. */
const MAX_TOOL_NAME_LENGTH = 64;

/**
 * Returns a name for each tool of several servers: unique, and with letters, digits, `_` and `-` only, as endpoints want it. Pure.
 *
 * @param tools names of the server and of the tool
 */
export function toolNames(tools: readonly (readonly [server: string, tool: string])[]): string[] {
  const taken = new Set<string>();
  return tools.map(([server, tool]) => {
    // Gemini rejects names that start with a digit or a hyphen.
    const wanted = `${portableName(server).slice(0, MAX_TOOL_NAME_LENGTH / 3)}_${portableName(tool)}`.replace(/^[\d-]/, "_$&");
    let name = wanted.slice(0, MAX_TOOL_NAME_LENGTH);
    for (let count = 2; taken.has(name); count++) name = `${wanted.slice(0, MAX_TOOL_NAME_LENGTH - String(count).length - 1)}_${count}`;
    taken.add(name);
    return name;
  });
}

function portableName(name: string): string {
  return name.replace(/[^A-Za-z0-9_-]+/g, "_");
}
