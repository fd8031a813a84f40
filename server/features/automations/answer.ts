import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { AutomationReport, GithubResults } from "../../../generated/gateway/types.ts";
import { githubRule } from "./posts/github-answer.ts";
import { renderTemplate, type TemplateData } from "./template.ts";

/** Answer by which agents report that there is nothing to report. */
export const NOTHING = "NOTHING_TO_REPORT";
const RULE = `If there is nothing that somebody has to know, answer only with ${NOTHING}.`;

export const EMPTY_PROMPT = { code: "INVALID_MESSAGE", message: "The prompt is empty without the data of its placeholders." } as const;

/** Returns the prompt of the agent whose answer is reported; empty if the template is empty without the data that it lacks. */
export async function reportedPrompt(
  template: string,
  data: TemplateData,
  report: AutomationReport,
  github?: GithubResults,
): Promise<string> {
  const rule = githubRule(github) + (report === "findings" ? `\n\n${RULE}` : "");
  const prompt = await renderTemplate(template, data, SCALARS.Prompt.maxLength - rule.length);
  return prompt.trim() === "" ? "" : prompt + rule;
}

/**
 * Whether an agent has answered that there is nothing to report. Agents add explanations and marks to what they were asked for, so it is enough that
 * the first or the last line says it, and nothing else. Below the last of several headings, it is only about that section.
 */
export function hasNothingToReport(answer: string): boolean {
  const lines = answer.split("\n").filter((line) => line.trim() !== "");
  if (reportsNothing(lines.at(0))) return true;
  if (!reportsNothing(lines.at(-1))) return false;
  const isSection = isHeading(lines.at(-2)) && lines.filter(isHeading).length > 1;
  return !isSection || lines.every((line) => isHeading(line) || reportsNothing(line));
}

function reportsNothing(line = ""): boolean {
  const word = line.replace(/[^A-Za-z_]/g, "").replace(/^_+|(?<!_)_+$/g, "");
  return word.toUpperCase() === NOTHING;
}

function isHeading(line = ""): boolean {
  return /^#+ |^\*\*[^*]+\*\*$|:$/.test(line.trim());
}
