/* Conversations in the formats in which ChatGPT and Claude export them. */

function node(parent: string | null, role: string, parts: unknown[], more: object = {}) {
  return { parent, message: { author: { role }, content: { content_type: "text", parts }, create_time: null, recipient: "all", ...more } };
}

/** Returns a conversation with one branch. */
export function chatGptOf(...messages: [role: string, text: string, more?: object][]) {
  const nodes = messages.map(([role, text, more], index) => node(String(index - 1), role, [text], more));
  return { id: "c-2", mapping: { ...nodes } };
}

/** The user has let the first answer be written again, and has got none to the last question. */
export const CHATGPT = {
  title: "Sourdough",
  conversation_id: "c-1",
  create_time: 1_700_000_000.5,
  update_time: 1_700_000_500,
  current_node: "last",
  mapping: {
    root: { parent: null, message: null },
    system: node("root", "system", [""]),
    question: node("system", "user", [{ content_type: "image_asset_pointer" }, "Is this ready?"], { create_time: 1_700_000_010 }),
    first: node("question", "assistant", ["No."]),
    search: node("question", "assistant", ["search()"], { recipient: "web" }),
    result: node("search", "tool", ["results"], { author: { role: "tool", name: "web.run" } }),
    thought: node("result", "assistant", [], { content: { content_type: "thoughts", thoughts: [] } }),
    second: node("thought", "assistant", ["Yes. \ue200cite\ue202turn0search1\ue201"], { create_time: 1_700_000_020 }),
    more: node("second", "assistant", ["Bake it."]),
    novel: node("more", "assistant", [], { content: { content_type: "hologram" } }),
    last: node("novel", "user", ["How long? 🍞"], { create_time: 1_600_000_000 }),
  },
};

/** The user has edited the second question. */
export const CLAUDE = {
  uuid: "a-1",
  name: "",
  created_at: "2024-03-01T10:00:00.123456Z",
  current_leaf_message_uuid: "5",
  chat_messages: [
    { uuid: "1", parent_message_uuid: "0", sender: "human", text: "Name a prime", attachments: [{ file_name: "a.txt" }] },
    {
      ...{ uuid: "2", parent_message_uuid: "1", sender: "assistant", text: "ignored" },
      content: [{ type: "thinking" }, { type: "text", text: "Seven." }, { type: "tool_use" }, { type: "text", text: "Or eleven." }],
    },
    { uuid: "4", parent_message_uuid: "2", sender: "human", text: "An even one" },
    { uuid: "5", parent_message_uuid: "4", sender: "assistant", text: "Two.", content: [], created_at: "2024-03-01T10:05:00+00:00" },
    { uuid: "3", parent_message_uuid: "2", sender: "human", text: "Another" },
  ],
};
