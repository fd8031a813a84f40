/* Finds the JSON in a message. Agents add explanations and code fences to what they were asked for. Pure. */

const FENCE = /^[ \t]*```[ \t]*[\w+-]*[ \t]*\r?\n([\s\S]*?)^[ \t]*```/gm;

/**
 * Returns the text that is meant as the answer: the whole message if it is JSON, else the last code block with JSON, else the longest text
 * in brackets. That text may be invalid JSON: a valid part of it is not the answer. Returns null if there is none.
 *
 * @param schema as JSON. An agent that quotes it does not answer with it
 */
export function findJson(message: string, schema: string): string | null {
  const isAnswer = (text: string) => normalized(text) !== schema;
  const isJson = (text: string) => normalized(text) !== null;
  if (isJson(message)) return isAnswer(message) ? message : null;
  const blocks = Array.from(message.matchAll(FENCE), ([, content = ""]) => content);
  const longest = (best: string | null, text: string) => (text.length >= (best?.length ?? 0) ? text : best);
  return blocks.findLast((block) => isJson(block) && isAnswer(block)) ?? bracketed(message).filter(isAnswer).reduce(longest, null);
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
