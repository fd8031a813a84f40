/*
 * Ranks the entries of the search index. Pure.
 */

const STOP_WORDS = new Set("a an and api by can do for from how i in is it its my of on or s the through to v1 what with".split(" "));

/** Groups of words that readers use for the same thing. */
const SYNONYMS = [
  "create add new start install, delete remove revoke, update change edit modify rename set, get return read fetch show, stop cancel abort interrupt",
  "approve allow permit accept, reject deny decline, rewind undo revert, stream follow subscribe watch sse, page paginate pagination",
  "turn prompt, run send, authentication auth login, member user, cost usage, folder directory, repository repo, diff difference, 2fa mfa factor",
].flatMap((line) => line.split(", ").map(termsOf));

/** Splits prose and identifiers into words without their English endings. */
function termsOf(text) {
  const spaced = text.replaceAll(/(?<=[a-z])(?=[A-Z])/g, " ").toLowerCase();
  const words = (spaced.match(/[\p{L}\p{N}]+/gu) ?? []).filter((word) => !STOP_WORDS.has(word));
  return words.map((word) => word.replace(/(?<=...)(?:ings?|ie[sd]|e[sd]?|als?|y|s)$/, "").replace(/(?<=..)(\D)\1$/, "$1"));
}

/** Splits the texts of an entry into terms, each text with its weight. */
export function withTerms(entry) {
  const { title, purpose, text, names, page } = entry;
  const name = termsOf(purpose || title);
  // Identifiers are also found if they are typed in lower case.
  const others = termsOf(`${names} ${text} ${page} ${`${title} ${names} ${text}`.toLowerCase()}`);
  const fields = [
    { terms: name, weight: 6 },
    { terms: termsOf(title.toLowerCase().split("/").at(-1)), weight: 5 },
    { terms: termsOf(`${title} ${text.split(/\.\s/)[0]}`), weight: 3 },
    { terms: [...new Set(others)], weight: 1 },
  ];
  return { ...entry, name, fields };
}

/** Returns a function that rates terms from 0 to 1: by the word itself, a synonym, or a word that it begins. */
function matcherOf(word) {
  const synonyms = SYNONYMS.find((group) => group.some((one) => (word.length > 4 ? one.startsWith(word) : one === word))) ?? [];
  return (terms) => {
    if (terms.includes(word)) return 1;
    if (synonyms.some((synonym) => terms.includes(synonym))) return 0.85;
    return terms.some((term) => term.startsWith(word)) ? 0.6 : 0;
  };
}

/** Returns the entries that match every word of a query, or whose whole name it has, best first. */
export function rank(entries, query) {
  const words = termsOf(query);
  const matchers = words.map(matcherOf);
  const scoreOf = ({ title, name, fields, names, weight }) => {
    const scores = matchers.map((match) => Math.max(...fields.map((field) => match(field.terms) * field.weight)));
    // A name counts more, the more of it the query covers, and if that includes its first word, which is usually the verb.
    const matched = name.map((term) => matchers.some((match) => match([term]) > 0));
    // A general section, such as "Paging", does not name everything to which it applies.
    if (scores.includes(0) && !(name.length > 0 && name.every((term) => words.includes(term)))) return 0;
    const coverage = (3 * matched.filter(Boolean).length) / (name.length || 1) + (matched[0] ? 1 : 0);
    const isField = /[^a-z]/.test(query) && names.split(" ").includes(query);
    const isPath = query.startsWith("/") && title.endsWith(` ${query}`);
    const exactness = title === query || isPath ? 40 : title.toLowerCase() === query.toLowerCase() || isField ? 8 : 0;
    return (scores.reduce((sum, score) => sum + score, 0) / scores.length + coverage + exactness) * weight * (scores.includes(0) ? 0.8 : 1);
  };
  const scored = entries.map((entry) => ({ ...entry, score: scoreOf(entry) }));
  return scored.filter(({ score }) => score > 0).sort((left, right) => right.score - left.score);
}
