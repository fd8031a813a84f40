const ANY = [{ name: "*" }];
const TEXT = { type: "object", properties: { text: { type: "string", minLength: 1 } }, required: ["text"] };
const stored = (name: string, limit: number) => ({ name, history: { enabled: true, limit } });

/** A predefined room, as JSON. */
export interface AcceptanceRoom {
  readonly id: string;
  readonly name: string;
  readonly description?: string;
  readonly maxSize?: number;
  readonly visibility?: "private";
  readonly defaultSubscriptions?: readonly string[];
  readonly syncHistoryOnJoin?: boolean | number;
  /** `schema` is a JSON Schema. */
  readonly events: readonly { name: string; schema?: object; history?: { enabled: boolean; limit: number } }[];
}

/** Rooms that a server under test has from the start. */
export const ACCEPTANCE_ROOMS: readonly AcceptanceRoom[] = [
  {
    id: "chat",
    name: "Chat",
    description: "For everybody",
    maxSize: 100,
    events: [{ ...stored("message", 5), schema: TEXT }, { name: "typing" }],
  },
  { id: "recap", name: "Recap", syncHistoryOnJoin: 3, events: [stored("question", 5), stored("answer", 5), { name: "typing" }] },
  { id: "blank", name: "Blank", syncHistoryOnJoin: true, events: [stored("message", 5)] },
  { id: "duel", name: "Duel", maxSize: 1, syncHistoryOnJoin: true, events: [stored("move", 5)] },
  { id: "news", name: "News", defaultSubscriptions: ["headline"], events: [{ name: "headline" }, { name: "weather" }, { name: "sports" }] },
  { id: "vault", name: "Vault", visibility: "private", events: ANY },
  { id: "red", name: "Red", events: ANY },
  { id: "green", name: "Green", events: ANY },
  { id: "blue", name: "Blue", events: ANY },
];
