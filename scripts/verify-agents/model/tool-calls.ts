import type { Tool, ToolCall } from "./model-api.ts";

/** A use of a tool, independent of the agent. Paths are absolute. */
export type Action =
  /** Codex runs commands in its sandbox without permission; with `leavesSandbox` it has to ask. */
  | { readonly run: string; readonly leavesSandbox?: boolean; readonly inBackground?: boolean }
  /** Starts a sub-agent with this prompt. */
  | { readonly delegate: string }
  | { readonly read: string }
  /** Asks the user a question with explained options. */
  | { readonly ask: string; readonly options: readonly { readonly label: string; readonly description: string }[] }
  /** Asks for the approval of a plan. */
  | { readonly plan: string }
  /** Calls the tool `reveal` of the MCP server with this name. */
  | { readonly mcpServer: string }
  | { readonly write: string; readonly text: string }
  | { readonly edit: string; readonly from: string; readonly to: string };

/** Tools that Codex offers to newer models only as functions of its tool `exec`, which runs JavaScript. */
const CODEX_TOOLS = ["exec_command", "apply_patch"];

/**
 * Translates an action into a call of a tool that the agent offers.
 *
 * @throws Error if the agent offers none
 */
export function toolCallFor(action: Action, tools: readonly Tool[]): ToolCall {
  const exec = tools.find(({ name }) => name === "exec");
  const has = (wanted: string) => tools.some(({ name }) => name === wanted);
  // Copilot CLI, pi and Qwen Code use the names of OpenCode's tools, with other inputs.
  const own = has("read_bash") ? copilotInputs(action) : has("bash") && !has("glob") ? piInputs(action) : {};
  if (has("run_shell_command") && "edit" in action)
    own["edit"] = { file_path: action.edit, old_string: action.from, new_string: action.to };
  for (const [name, input] of Object.entries({ ...inputsByTool(action), ...own })) {
    const tool = tools.find((offered) => offered.name === name || `${offered.namespace}__${offered.name}` === name);
    if (tool !== undefined) return { ...tool, input };
    // Claude Code names the tools of MCP servers in a message, and offers their schemas only through a search.
    if ((name.startsWith("mcp__") || name === "ExitPlanMode") && tools.some((offered) => offered.name === "ToolSearch"))
      return { name, input };
    if (exec !== undefined && (CODEX_TOOLS.includes(name) || name.startsWith("mcp__")))
      return { ...exec, input: `text(await tools.${name}(${JSON.stringify(input)}));` };
  }
  throw new Error(`No tool for ${JSON.stringify(action)}. The agent offers: ${tools.map(({ name }) => name).join(", ")}.`);
}

/** Returns the inputs of the tools of Claude Code, OpenCode, Gemini CLI and Codex, in this order. */
function inputsByTool(action: Action): Record<string, ToolCall["input"]> {
  if ("run" in action) {
    const input = { command: action.run, description: "Run a command" };
    const escalation = action.leavesSandbox ? { sandbox_permissions: "require_escalated", justification: "The task needs it" } : {};
    if (action.inBackground) {
      return {
        Bash: { ...input, run_in_background: true },
        bash: { ...input, command: `nohup ${action.run} >/dev/null 2>&1 &` },
        run_shell_command: { ...input, is_background: true },
        exec_command: { cmd: action.run, yield_time_ms: 500 },
      };
    }
    return { Bash: input, bash: input, run_shell_command: input, exec_command: { cmd: action.run, yield_time_ms: 30_000, ...escalation } };
  }
  if ("delegate" in action) {
    const { delegate: prompt } = action;
    const input = { description: "Explore", prompt };
    return {
      Agent: { ...input, subagent_type: "general-purpose" },
      task: { ...input, subagent_type: "general" },
      agent: { ...input, subagent_type: "general-purpose" },
      invoke_agent: { agent_name: "codebase_investigator", prompt },
      // Codex starts no second sub-agent with the same name.
      spawn_agent: { task_name: `explore${prompt.replace(/\D/g, "")}`, message: prompt },
    };
  }
  if ("ask" in action) {
    const question = { question: action.ask, header: "Choice", options: action.options };
    return {
      AskUserQuestion: { questions: [{ ...question, multiSelect: false }] },
      request_user_input: { questions: [{ ...question, id: "choice" }] },
      request_user_input_async: { questions: [{ title: action.ask, options: action.options.map(({ label }) => label) }] },
    };
  }
  if ("plan" in action) return { ExitPlanMode: { plan: action.plan } };
  if ("mcpServer" in action) {
    const { mcpServer: server } = action;
    return { [`mcp__${server}__reveal`]: {}, [`${server}_reveal`]: {}, [`mcp_${server}_reveal`]: {} };
  }
  if ("read" in action) {
    const { read: path } = action;
    return { Read: { file_path: path }, read: { filePath: path }, read_file: { file_path: path }, exec_command: { cmd: `cat '${path}'` } };
  }
  if ("write" in action) {
    const { write: path, text: content } = action;
    return {
      Write: { file_path: path, content },
      write: { filePath: path, content },
      write_file: { file_path: path, content },
      apply_patch: patch(`*** Add File: ${path}`, prefixLines("+", content)),
    };
  }
  const { edit: path, from, to } = action;
  return {
    Edit: { file_path: path, old_string: from, new_string: to },
    edit: { filePath: path, oldString: from, newString: to },
    replace: { file_path: path, old_string: from, new_string: to, instruction: "Change it" },
    apply_patch: patch(`*** Update File: ${path}`, "@@", prefixLines("-", from), prefixLines("+", to)),
  };
}

function copilotInputs(action: Action): Record<string, ToolCall["input"]> {
  const description = "Run a command";
  // Without `detach`, it keeps its turn open for a background command.
  if ("run" in action) return { bash: { command: action.run, description, ...(action.inBackground && { mode: "async", detach: true }) } };
  if ("delegate" in action) return { task: { name: "explore", description, prompt: action.delegate, agent_type: "general-purpose" } };
  if ("mcpServer" in action) return { [`${action.mcpServer}-reveal`]: {} };
  if ("read" in action) return { view: { path: action.read } };
  if ("write" in action) return { create: { path: action.write, file_text: action.text } };
  return "edit" in action ? { edit: { path: action.edit, old_str: action.from, new_str: action.to } } : {};
}

function piInputs(action: Action): Record<string, ToolCall["input"]> {
  if ("read" in action) return { read: { path: action.read } };
  if ("write" in action) return { write: { path: action.write, content: action.text } };
  return "edit" in action ? { edit: { path: action.edit, edits: [{ oldText: action.from, newText: action.to }] } } : {};
}

function patch(...lines: string[]): string {
  return ["*** Begin Patch", ...lines, "*** End Patch", ""].join("\n");
}

function prefixLines(prefix: string, text: string): string {
  return text.trimEnd().replace(/^/gm, prefix);
}
