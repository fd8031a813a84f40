/* Finds the JSON in a message. Agents add explanations and code fences to what they were asked for. Pure. */

const FENCE = /^[ \t]*```[ \t]*(?:[\w+-]+[ \t]*)?\r?\n([\s\S]*?)^[ \t]*```/gm;
/** Reasoning that some model servers leave in the text. Its opening tag may be part of the prompt. */
const REASONING = /^\s*<(think|thinking)>[\s\S]*?<\/\1>|^[\s\S]*?\n<\/think>/;

export interface FoundJson {
  /** May be invalid JSON: a valid part of it is not the answer. */
  readonly text: string;
  /** Different JSON values that could be meant just as well. */
  readonly rivals: readonly string[];
}

/**
 * Returns the text that is meant as the answer: the whole message if it is JSON, else the last code block with JSON, else the longest text
 * in brackets. Skips reasoning. Returns null if there is none.
 *
 * @param schema as JSON. An agent that quotes it does not answer with it
 */
export function findJson(fullMessage: string, schema: string): FoundJson | null {
  const isAnswer = (text: string) => normalized(text) !== schema;
  const isJson = (text: string) => normalized(text) !== null;
  const message = fullMessage.replace(REASONING, "");
  if (isJson(message)) return isAnswer(message) ? { text: message, rivals: [] } : null;
  const blocks = Array.from(message.matchAll(FENCE), ([, content = ""]) => content);
  const block = blocks.findLast((text) => isJson(text) && isAnswer(text));
  if (block !== undefined) return { text: block, rivals: [] };
  const texts = bracketed(message).filter(isAnswer);
  if (texts.length === 0) return null;
  const text = texts.reduce((best, next) => (next.length >= best.length ? next : best));
  const values = new Set(texts.map(normalized));
  values.delete(normalized(text));
  return { text, rivals: [...values].filter((value) => value !== null) };
}

function normalized(text: string): string | null {
  try {
    return JSON.stringify(JSON.parse(text));
  } catch {
    return null;
  }
}

/** Returns the outermost texts in brackets that begin like JSON. The last one may lack its end. */
function bracketed(message: string): string[] {
  const found: string[] = [];
  const opening = /\{\s*(?:["'}]|\w+\s*:|\/\/)|\[\s*(?:[-\d"[\]{]|true|false|null)/g;
  for (let match = opening.exec(message); match !== null; match = opening.exec(message)) {
    opening.lastIndex = endOfBrackets(message, match.index);
    found.push(message.slice(match.index, opening.lastIndex));
  }
  return found;
}

function endOfBrackets(text: string, start: number): number {
  let depth = 0;
  let isInString = false;
  for (let index = start; index < text.length; index++) {
    const character = text[index];
    if (character === '"') isInString = !isInString;
    else if (isInString) index += character === "\\" ? 1 : 0;
    else if (character === "{" || character === "[") depth++;
    else if ((character === "}" || character === "]") && --depth === 0) return index + 1;
  }
  return text.length;
}
