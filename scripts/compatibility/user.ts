type Event = Record<string, unknown> & { type: string };

/** Sends a request to the REST API of a gateway in development mode. */
export async function restRequest(url: string, path: string, body?: unknown, method = body === undefined ? "GET" : "POST"): Promise<Event> {
  const response = await fetch(`${url}/api/v1${path}`, { method, ...encoded(body) });
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
  return (text === "" ? {} : JSON.parse(text)) as Event;
}

function encoded(body: unknown): RequestInit {
  if (body === undefined) return {};
  if (body instanceof FormData) return { body };
  return { headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
}

/** A client of `/ws` that runs turns, and answers the requests of agents with the first option. */
export class User {
  readonly #socket: WebSocket;
  readonly #received: Event[] = [];
  #wake: () => void = () => undefined;

  constructor(url: string) {
    this.#socket = new WebSocket(`${url.replace("http", "ws")}/ws`);
    this.#socket.addEventListener("message", ({ data }) => {
      this.#received.push(JSON.parse(String(data)) as Event);
      this.#wake();
    });
  }

  /** Returns the first matching event, received or future. */
  async next(matches: (event: Event) => boolean): Promise<Event> {
    for (;;) {
      const found = this.#received.find(matches);
      if (found !== undefined) return found;
      await new Promise<void>((resolve) => (this.#wake = resolve));
    }
  }

  async join(sessionId: unknown): Promise<Event> {
    await this.next(({ type }) => type === "authenticated");
    return this.#call({ type: "join_session", sessionId });
  }

  /** Runs a turn until an event of a type, by default the end of the turn, and answers the agent's requests. */
  async run(sessionId: unknown, text: string, until = /^turn_(complete|error|stopped)$/, attachments?: unknown[]): Promise<Event> {
    const { turnId } = await this.#call({ type: "run_turn", sessionId, text, attachments });
    const answered = new Set<unknown>();
    for (;;) {
      const event = await this.next(
        (one) => one["turnId"] === turnId && (until.test(one.type) || (isAsked(one) && !answered.has(one["requestId"]))),
      );
      if (until.test(event.type)) return event;
      answered.add(event["requestId"]);
      const [option] = (event["options"] ?? []) as { optionId: string }[];
      const answer = option === undefined ? { answers: { name: "Ada" } } : { optionId: option.optionId };
      await this.#call({ type: "answer_question", sessionId, requestId: event["requestId"], ...answer });
    }
  }

  close(): void {
    this.#socket.close();
  }

  async #call(message: Event): Promise<Event> {
    const ref = `r${this.#received.length}-${Math.random()}`;
    this.#socket.send(JSON.stringify({ ...message, ref }));
    const answer = await this.next((event) => event["ref"] === ref);
    if (answer.type === "error") throw new Error(JSON.stringify(answer));
    return answer;
  }
}

function isAsked({ type }: Event): boolean {
  return type === "permission_requested" || type === "question_requested";
}
