/** A parsed input line. */
export type InputLine =
  | { kind: "nothing" }
  | { kind: "say" | "agentCommand"; text: string }
  | { kind: "stop" | "history" | "rewind" | "sessions" | "help" | "quit" }
  | { kind: "steer"; content: string }
  | { kind: "clear"; summary: string }
  | { kind: "files"; path: string }
  | { kind: "read"; path: string }
  | { kind: "wrong"; problem: string };

export const HELP = `/stop           stop the running turn (or press Ctrl-C)
/steer TEXT     send guidance to the running turn
/history        show the latest messages
/rewind         undo the last turn; shows its files and asks first
/clear [TEXT]   start a new conversation on the same files, with TEXT as summary
/files [PATH]   list files of the workspace
/read PATH      show a file of the workspace
/sessions       list the tenant's sessions
/quit           exit (also: exit, quit); running turns continue
//TEXT          send /TEXT to the agent`;

/** Words that exit the client, as in other programs. */
const LEAVING = /^(exit|quit)$/i;

/** Parses an input line. Pure. @param offered commands of the agent; null if they are not known yet, so that any may exist */
export function readLine(line: string, offered: readonly { readonly name: string }[] | null = []): InputLine {
  const text = line.trim();
  if (text === "") return { kind: "nothing" };
  // Pasted lines may begin with a path, a comment or indentation.
  if (text.includes("\n") && !/^\/steer\s/.test(text)) return { kind: "say", text: line.replace(/^\s*\n/, "").trimEnd() };
  if (LEAVING.test(text)) return { kind: "quit" };
  if (!text.startsWith("/")) return { kind: "say", text };
  if (text.startsWith("//")) return { kind: "say", text: text.slice(1) };
  const [, name = "", rest = ""] = /^\/(\S*)\s*([\s\S]*)$/.exec(text) ?? [];
  switch (name) {
    case "stop":
    case "history":
    case "rewind":
    case "sessions":
    case "help":
    case "quit":
      return { kind: name };
    case "clear":
      return { kind: "clear", summary: rest };
    case "exit":
      return { kind: "quit" };
    case "steer":
      return rest === "" ? { kind: "wrong", problem: "Usage: /steer TEXT" } : { kind: "steer", content: rest };
    case "files":
      return { kind: "files", path: rest };
    case "read":
      return rest === "" ? { kind: "wrong", problem: "Usage: /read PATH" } : { kind: "read", path: rest };
    default:
      if (offered?.some((command) => command.name === name) ?? name !== "") return { kind: "agentCommand", text };
      return { kind: "wrong", problem: `Unknown command: /${name}. Type /help for a list, or //${name} to send it to the agent.` };
  }
}
