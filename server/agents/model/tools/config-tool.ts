import { z } from "zod";
import { untilAborted, waitAtMost } from "../../../../packages/async/timeout.ts";
import type { ReadConfig } from "../../runtime/agent-runtime.ts";
import type { ToolSource } from "./agent-tools.ts";
import { textPrefix, withNote } from "./result-text.ts";
import { describeTool, parseInput, type Tool, ToolFailure } from "./tool.ts";

/** Maximum time for which a slow store delays a turn, in ms. A later answer adds the tool to the next request. */
const WAIT_MS = 1000;
const TITLE = "Read the configuration";
const INPUT = z.object({ key: z.string().optional().describe("Key of one value. Omit it to get all values.") });
const DESCRIPTION = describeTool("read_config", "Returns the current configuration values of this session as JSON.", INPUT);

/** Offers `read_config` from the first turn at whose start the session has values. Other sessions spend no tokens on it. */
export function configTools(read: ReadConfig): ToolSource {
  let tools: readonly Tool[] = [];
  const check = async (): Promise<void> => {
    const answer = await read(null).catch(() => null);
    if (answer !== null && ("json" in answer ? answer.json !== "{}" : answer.code === "MESSAGE_TOO_LARGE")) tools = [configTool(read)];
  };
  return {
    async tools(isNewTurn) {
      if (isNewTurn && tools.length === 0) await waitAtMost(check(), WAIT_MS);
      return tools;
    },
    close: async () => undefined,
  };
}

function configTool(read: ReadConfig): Tool {
  return {
    description: DESCRIPTION,
    kind: "read",
    title: TITLE,
    async prepare(input, { signal, resultUnits }) {
      const { key } = parseInput(INPUT, input);
      const run = async () => {
        const answer = await untilAborted(read(key || null), signal);
        if (!("json" in answer)) throw new ToolFailure(answer.message);
        if (answer.json.length <= resultUnits) return { text: answer.json };
        const [text, note] = key
          ? [answer.json, "The rest of the value is omitted."]
          : [JSON.stringify(Object.keys(JSON.parse(answer.json))), "The values are too long together. Read them by these keys."];
        return { text: withNote(textPrefix(text, resultUnits), note) };
      };
      return { title: TITLE, permission: null, run };
    },
  };
}
