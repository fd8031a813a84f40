import { stemsOf } from "../text/word-forms.ts";
import type { Matcher } from "./engine.ts";

/** Number of other forms of a word that are searched for. */
const MAX_FORMS = 12;
/** Maximum length of the ending that follows a stem. */
const MAX_ENDING = 8;

/** Returns the words of an index that have the stem of a folded word. Omits those that begin with the word, which it matches anyway. */
export async function otherForms(matcher: Pick<Matcher, "beginning">, word: string): Promise<string[]> {
  const forms = new Set<string>();
  for (const [prefix, stems] of Map.groupBy(stemsOf(word), (stem) => stem.prefix)) {
    if (prefix === word) continue;
    for (const term of await matcher.beginning(prefix, prefix.length + MAX_ENDING)) {
      if (!term.startsWith(word) && stems.some(({ isStemOf }) => isStemOf(term))) forms.add(term);
    }
  }
  return [...forms].slice(0, MAX_FORMS);
}
