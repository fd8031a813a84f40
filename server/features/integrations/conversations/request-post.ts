import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { PermissionRequested, QuestionRequested, ToolContent } from "../../../../generated/gateway/types.ts";
import { type ChoiceQuestion, choiceIndex, choiceQuestions, readChoiceAnswer } from "../../../../packages/conversation/schema-choices.ts";
import { markUnseen } from "../../../../packages/strings/unseen-characters.ts";
import type { RequestAnswer } from "../../../agents/runtime/turn-outcome.ts";
import { truncate } from "../../../core/security/error-message.ts";
import { isRecord } from "../../../core/util/objects.ts";
import { diffSections } from "../../../sessions/state/diff-sections.ts";
import type { Choice, RequestPost } from "./post.ts";

/** A question or permission request as the log has it. */
export type AskedRequest = Pick<QuestionRequested, "type" | "requestId" | "question" | "fields" | "options"> | PermissionRequest;

type PermissionRequest = Pick<PermissionRequested, "type" | "requestId" | "title" | "kind" | "input" | "content" | "options">;

/** Name of the answer to a question with neither options nor fields. */
const TEXT_FIELD = "answer";
/** Limits within which questions fit into one message of every service. A larger form is answered in the session. */
const MAX_QUESTIONS = 10;
const MAX_CHOICES = 20;
/** Maximum length of the list of a question, in code points. */
const LIST_LENGTH = 2900;
/** Maximum length of all lists of a form, in code points. */
const FORM_LENGTH = 8000;
const DISMISS: Choice = { label: "Dismiss", effect: "none", answer: { dismissed: true } };

/** Presents a request of the agent. Pure. */
export function requestPost(request: AskedRequest): RequestPost {
  const { requestId } = request;
  if (request.type === "permission_requested") {
    const choices = request.options.map(
      ({ optionId, name, kind }): Choice => ({
        label: name,
        effect: kind.startsWith("allow") ? "allow" : "reject",
        answer: { optionId, dismissed: false },
      }),
    );
    const canReject = choices.some(({ effect }) => effect === "reject");
    const title = markUnseen(request.title);
    const details = markUnseen(detailsOf(request));
    return {
      kind: "request",
      requestId,
      title,
      details: details === title ? "" : details,
      choices: canReject ? choices : [...choices, { label: "Reject", effect: "reject", answer: { dismissed: true } }],
      isTyped: false,
      outcome: null,
    };
  }
  const questions = questionsOf(request);
  const isListed =
    questions.length > 1 ||
    questions.some(
      ({ text, isMultiple, ownField, choices }) =>
        text !== "" || isMultiple || ownField !== undefined || choices.some(({ description }) => description),
    );
  const choices = choicesOf(request).map((choice, index) => (isListed ? { ...choice, label: `${index + 1}. ${choice.label}` } : choice));
  const listLength = Math.min(LIST_LENGTH, FORM_LENGTH / questions.length);
  const isTyped = typedField(request) !== null;
  return {
    kind: "request",
    requestId,
    title: request.question,
    details: "",
    ...(isListed && { lists: questions.map((question) => listOf(question, listLength)), hint: hintFor(questions) }),
    choices: [...choices, DISMISS],
    isTyped,
    outcome: null,
  };
}

/** Returns the answer that a message gives to a question; null if the question cannot be answered by a message. Pure. */
export function typedAnswer(request: AskedRequest, text: string): RequestAnswer | null {
  if (request.type !== "question_requested") return null;
  const choices = choicesOf(request);
  const choice =
    choices[
      choiceIndex(
        choices.map(({ label }) => ({ value: label, title: label })),
        text,
      )
    ];
  if (choice !== undefined) return choice.answer;
  const questions = request.options?.length ? [] : questionsOf(request);
  if (questions.length > 0) {
    const lines = questions.length === 1 ? [text] : text.split("\n").filter((line) => line.trim() !== "");
    const answers = questions.map((question, index) => readChoiceAnswer(question, lines[index] ?? ""));
    return lines.length > questions.length || answers.includes(null) ? null : { answers: Object.assign({}, ...answers), dismissed: false };
  }
  const field = typedField(request);
  if (field === null) return null;
  const value = field.isNumber ? Number(text.trim().replace(",", ".")) : text;
  return Number.isNaN(value) ? null : { answers: { [field.name]: value }, dismissed: false };
}

/** Returns the questions of a request that has options, or a form with choices. */
function questionsOf({ options = [], fields }: Pick<QuestionRequested, "options" | "fields">): ChoiceQuestion[] {
  const choices = options.map(({ optionId, name, ...explained }) => ({ ...explained, value: optionId, title: name }));
  const questions =
    choices.length === 0
      ? choiceQuestions(fields)
      : [{ name: "optionId", text: "", choices, isMultiple: false, ownField: undefined, ownChoice: undefined }];
  return questions.length > MAX_QUESTIONS || questions.some((question) => question.choices.length > MAX_CHOICES) ? [] : questions;
}

function listOf({ name, text, choices }: ChoiceQuestion, maxLength: number): string[] {
  const lines = choices.map(({ title, description }, index) => `${index + 1}. ${title}${description ? ` — ${description}` : ""}`);
  const all = text === "" && lines.length > 0 ? lines : [text || name, ...lines];
  const room = all.join("").length <= maxLength ? maxLength : Math.floor(maxLength / all.length);
  return all.map((line) => truncate(line.replace(/\s+/g, " "), room));
}

function hintFor(questions: readonly ChoiceQuestion[]): string {
  const ways = [
    "a number",
    ...(questions.some(({ isMultiple }) => isMultiple) ? ["several numbers with commas"] : []),
    ...(questions.some(({ ownField }) => ownField !== undefined) ? ["your own words"] : []),
  ];
  return `Write ${questions.length > 1 ? "one line for each question, with " : ""}${ways.join(", or ")}.`;
}

/** Returns the answers that one click gives: the options, or the values of the only question. */
function choicesOf({ options, fields }: Pick<QuestionRequested, "options" | "fields">): Choice[] {
  if (options !== undefined && options.length > 0) {
    return options.map(({ optionId, name }) => ({ label: name, effect: "none", answer: { optionId, dismissed: false } }));
  }
  const [question, further] = choiceQuestions(fields);
  const [name = question?.name, schema] = onlyField(fields) ?? [];
  if (name === undefined || further !== undefined || question?.isMultiple) return [];
  const choice = (label: string, value: unknown): Choice => ({
    label,
    effect: "none",
    answer: { answers: { [name]: value }, dismissed: false },
  });
  if (schema?.["type"] === "boolean") return [choice("Yes", true), choice("No", false)];
  return (question?.choices ?? []).map(({ title, value }) => choice(title, value));
}

/** The field that a typed text answers; null if there is none. */
function typedField({ options, fields }: Pick<QuestionRequested, "options" | "fields">): { name: string; isNumber: boolean } | null {
  if (options !== undefined && options.length > 0) return null;
  if (fields === undefined) return { name: TEXT_FIELD, isNumber: false };
  const [name, schema] = onlyField(fields) ?? [];
  if (name === undefined || schema === undefined || choiceQuestions(fields).length > 0) return null;
  const { type = "string" } = schema;
  const isNumber = type === "number" || type === "integer";
  return type === "string" || isNumber ? { name, isNumber } : null;
}

function onlyField(fields: QuestionRequested["fields"]): [string, Readonly<Record<string, unknown>>] | null {
  const properties = Object.entries(isRecord(fields?.["properties"]) ? fields["properties"] : {});
  const [field] = properties;
  return properties.length === 1 && field !== undefined && isRecord(field[1]) ? [field[0], field[1]] : null;
}

/** Everything that a tool call will do. The diffs of an edit are complete without its input. */
function detailsOf({ title, kind, input, content = [] }: PermissionRequest): string {
  const hasDiff = content.some(({ type }) => type === "diff");
  // Beside diffs, a text may say that some are left out.
  const parts = [kind === "edit" && hasDiff ? "" : inputText(input), ...(input === undefined || hasDiff ? content : []).map(contentText)];
  return parts.filter((part) => part !== "").join("\n\n") || title;
}

function inputText(input: unknown): string {
  if (input === undefined || input === null) return "";
  if (typeof input === "string") return input;
  if (!isRecord(input)) return JSON.stringify(input, null, 2);
  const fields = Object.entries(input);
  const [only] = fields;
  if (fields.length === 1 && typeof only?.[1] === "string") return only[1];
  return fields.map(([name, value]) => `${name}: ${typeof value === "string" ? value : JSON.stringify(value, null, 2)}`).join("\n");
}

function contentText(content: ToolContent): string {
  if (content.type === "text") return content.text;
  if (content.type === "terminal") return "";
  const lines = (text: string, sign: string) => (text === "" ? [] : text.split("\n").map((line) => `${sign} ${line}`));
  // Agents send whole files, of which a message has room for only the start.
  const sections = diffSections(content.oldText ?? "", content.newText, LIMITS.eventBytes).flatMap(({ oldText, newText, gap }) => [
    ...lines(oldText, "-"),
    ...lines(newText, "+"),
    ...(gap === "" ? [] : [gap.trim()]),
  ]);
  return [content.path, ...sections].join("\n");
}
