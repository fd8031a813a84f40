/** Whether a text contains all words of a search, in any order and case. Pure. */
export function containsWords(text: string, search: string): boolean {
  const searched = text.toLowerCase();
  return search
    .toLowerCase()
    .split(/\s+/)
    .every((word) => searched.includes(word));
}
