import { z } from "zod";
import { fieldsOf, isRecord } from "../../../core/util/objects.ts";
import type { TurnInput, TurnOutput } from "../../runtime/agent-runtime.ts";
import type { ToolSource } from "./agent-tools.ts";
import { fittedResult } from "./result-text.ts";
import { type Tool, ToolFailure, type ToolOutcome, type ToolRun } from "./tool.ts";

/** Time for which a turn waits for a result, in ms. A page may be closed, or keep a result until the next prompt. */
export const RESULT_TIMEOUT_MS = 10 * 60_000;
/** Leaves room for the agent's own tools: endpoints accept 128. */
const MAX_TOOLS = 100;
/** Names that all endpoints accept. */
const PORTABLE_NAME = /^[A-Za-z_][\w-]{0,63}$/;
const FIELDS = { type: "object", properties: { result: { type: "string", title: "Result" } }, required: ["result"] };

const ANSWER = z.object({
  result: z.string(),
  isError: z.boolean().optional(),
  images: z.array(z.object({ mimeType: z.string(), data: z.string() })).optional(),
  /** Whether the user has already sent the next prompt. */
  endsTurn: z.boolean().optional(),
  /** This and `tools` are present if they differ from those at the start of the turn. */
  context: z.string().optional(),
  tools: z.array(z.unknown()).optional(),
});

/** Answer to the question by which a turn waits for a front-end tool. */
export type FrontEndAnswer = z.infer<typeof ANSWER>;

type Page = NonNullable<TurnInput["page"]>;

const NO_PAGE: Page = { context: "", tools: [] };

/** The tools of the page that has sent the prompt. A call is a question, so it outlasts the connection and reaches any gateway. */
export class FrontEndTools implements ToolSource {
  /** Whether the page no longer follows the turn. */
  endsTurn = false;
  #initial = NO_PAGE;
  #context = "";
  #tools: readonly Tool[] = [];

  /** Replaces the tools at the start of a turn. */
  begin(page: Page | undefined, output: TurnOutput): void {
    this.endsTurn = false;
    this.#initial = page ?? NO_PAGE;
    this.#context = this.#initial.context;
    this.#offer(this.#initial.tools, output);
  }

  async tools(): Promise<readonly Tool[]> {
    return this.#tools;
  }

  async close(): Promise<void> {
    this.#tools = [];
  }

  #offer(given: readonly unknown[], output: TurnOutput): void {
    const tools = given.filter(isRecord);
    const usable = tools.filter(({ name }) => typeof name === "string" && PORTABLE_NAME.test(name)).slice(0, MAX_TOOLS);
    this.#tools = usable.map((tool) => this.#toolOf(String(tool["name"]), tool));
    const omitted = tools.find((tool) => !usable.includes(tool));
    if (omitted === undefined) return;
    const description = `It lacks ${JSON.stringify(omitted["name"] ?? "")}. The maximum is ${MAX_TOOLS} tools, whose names match ${PORTABLE_NAME}.`;
    output.emit({ type: "agent.notice", severity: "warning", title: "The model has not received all tools of the page.", description });
  }

  #toolOf(name: string, { description: given, parameters }: Record<string, unknown>): Tool {
    const description = typeof given === "string" && given !== "" ? given : name;
    const { $schema: _, ...schema } = fieldsOf(parameters);
    return {
      description: { name, description, inputSchema: { properties: {}, ...schema, type: "object" } },
      kind: "other",
      title: name,
      prepare: async (input, run) => {
        if (!isRecord(input)) throw new ToolFailure("The input is not valid. Call the tool again with a JSON object.");
        if (this.endsTurn) throw new ToolFailure("The page has not run the tool.");
        return { title: name, permission: null, run: () => this.#call(name, run) };
      },
    };
  }

  async #call(name: string, run: ToolRun): Promise<ToolOutcome> {
    const answer = await this.#ask(name, run);
    this.endsTurn = answer === undefined || answer.endsTurn === true;
    if (answer === undefined) throw new ToolFailure("The page has returned no result.");
    const { result, images = [], context = this.#initial.context, tools = this.#initial.tools } = answer;
    const whole = [result || "The tool returned no text.", context === this.#context ? "" : context].filter(Boolean).join("\n\n");
    this.#context = context;
    this.#offer(tools, run.output);
    const text = fittedResult(whole, run.resultUnits);
    if (answer.isError) throw new ToolFailure(text);
    return { text, images };
  }

  async #ask(name: string, { toolCallId, output }: ToolRun): Promise<FrontEndAnswer | undefined> {
    const expired = new AbortController();
    const timer = setTimeout(() => expired.abort(), RESULT_TIMEOUT_MS).unref();
    const question = `Waiting for the result of ${name} from the user's page.`;
    const { dismissed, answers } = await output
      .ask({ question, toolCallId, fields: FIELDS }, expired.signal)
      .finally(() => clearTimeout(timer));
    return dismissed ? undefined : ANSWER.safeParse(answers).data;
  }
}
