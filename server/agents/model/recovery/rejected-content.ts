import type { ModelMessage } from "ai";
import type { AgentState } from "../agent-state.ts";
import { hasImages, withPdfsAsText } from "../model-messages.ts";
import { NO_OMISSION, type Omission, omit } from "./omissions.ts";

/** Remembers which content of a session a model has rejected, so that later turns do not send it again. Another model receives it. */
export class RejectedContent {
  readonly #state: Pick<AgentState, "fields" | "change">;
  readonly #model: string;
  readonly #turns: ReadonlyMap<ModelMessage, number>;

  /** @param turns `seq` of the events that begin turns, by the messages of their prompts. The last one is the running turn */
  constructor(state: Pick<AgentState, "fields" | "change">, model: string, turns: ReadonlyMap<ModelMessage, number>) {
    this.#state = state;
    this.#model = model;
    this.#turns = turns;
  }

  /** Applies an omission, in addition to those that the model has needed for earlier turns. */
  omit(messages: readonly ModelMessage[], omission: Omission): readonly ModelMessage[] {
    const { images, unansweredImages, unanswered, reasoning = 0, pdfs = 0 } = this.#known;
    return omit(messages, [...this.#turns.keys()], (prompt) => {
      const seq = (prompt && this.#turns.get(prompt)) ?? 0;
      const known = seq < unansweredImages ? "unanswered" : omission.images;
      return {
        images: seq < images || omission.images === "all" ? "all" : known,
        unanswered: seq < unanswered || omission.unanswered,
        reasoning: seq < reasoning || omission.reasoning === true,
        pdfs: seq < pdfs || omission.pdfs === true,
      };
    });
  }

  /** Records that the model has accepted the conversation only with an omission. Content of later turns is not affected. */
  async remember(omission: Omission): Promise<void> {
    const [prompt, seq] = [...this.#turns].at(-1) ?? [];
    if (omission === NO_OMISSION || prompt === undefined || seq === undefined) return;
    const rejected = { ...this.#known };
    // Tools of the running turn may have returned images, too. An image in its prompt was accepted.
    if (omission.images === "all") rejected.images = hasImages([withPdfsAsText(prompt)]) ? seq : seq + 1;
    if (omission.images === "unanswered") rejected.unansweredImages = seq;
    if (omission.unanswered) rejected.unanswered = seq;
    if (omission.reasoning) rejected.reasoning = seq + 1;
    if (omission.pdfs) rejected.pdfs = seq + 1;
    await this.#state.change({ rejected, suspected: undefined });
  }

  /** Records an omission after a failure that may have had another cause. It is remembered only if that happens twice in a row. */
  async suspect(omission: Omission): Promise<void> {
    if (this.#state.fields.suspected === this.#model) await this.remember(omission);
    else await this.#state.change({ suspected: this.#model });
  }

  /** Records that the model has accepted the conversation without a further omission. */
  async clearSuspicion(): Promise<void> {
    if (this.#state.fields.suspected !== undefined) await this.#state.change({ suspected: undefined });
  }

  get #known() {
    const { rejected } = this.#state.fields;
    return rejected?.model === this.#model
      ? rejected
      : { model: this.#model, images: 0, unansweredImages: 0, unanswered: 0, reasoning: 0, pdfs: 0 };
  }
}
