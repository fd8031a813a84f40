const OPTIONS = [
  { const: "Rename", description: "Breaks *old* carts of @eve <!here>." },
  { const: "Alias", description: "Keeps both." },
];

/** A question with explained options and a field for the user's own words, as Claude Code asks it. */
export const EXPLAINED = {
  question: "Which way?",
  fields: { type: "object", properties: { q: { type: "string", title: "Field", oneOf: OPTIONS }, q_custom: { type: "string" } } },
};

const NAMES = [..."abcdefghij"];
const LONG_FIELD = { type: "string", oneOf: OPTIONS.map((option) => ({ ...option, description: "long_word ".repeat(200) })) };

/** The largest form that a thread lists, with a message that answers it. */
export const LARGEST = {
  asked: {
    question: "Which ways?",
    fields: { type: "object", properties: Object.fromEntries(NAMES.map((name) => [name, { ...LONG_FIELD, title: name }])) },
  },
  reply: NAMES.map(() => "2").join("\n"),
  answers: Object.fromEntries(NAMES.map((name) => [name, "Alias"])),
};
