import type { TurnUsage } from "../../../generated/gateway/types.ts";
import { replaceFile } from "../../core/util/durable-files.ts";
import { readIfExists } from "../../core/util/files.ts";
import { parsedRecord } from "../../core/util/json.ts";
import { isRecord } from "../../core/util/objects.ts";
import { type OpenTurn, usageIn } from "../state/open-turn.ts";
import type { HeldInputs } from "./held-inputs.ts";

/** Time for a connected gateway to commit a turn's usage, in ms. It may be frozen. */
const COMMIT_MS = 200;

/**
 * Stores the usage that the key proxy has counted in a turn, unless a gateway commits it. Held inputs end with the agent host, so the
 * gateway that ends the turn charges it from this file.
 */
export class UsageRecord {
  readonly #path: string;
  readonly #inputs: Pick<HeldInputs, "isAttached" | "lastSeq" | "committedSeq">;
  readonly #onError: (error: unknown) => void;
  #unsaved: string | null = null;
  #saving: Promise<void> = Promise.resolve();

  constructor(path: string, inputs: HeldInputs, onError: (error: unknown) => void) {
    this.#path = path;
    this.#inputs = inputs;
    this.#onError = onError;
  }

  /** Takes the total of a turn, which is the last of the held inputs. */
  update(turnId: string, usage: TurnUsage): void {
    const { isAttached, lastSeq } = this.#inputs;
    this.#unsaved = JSON.stringify({ turnId, usage: usageIn(usage) });
    if (isAttached) setTimeout(() => this.#inputs.committedSeq < lastSeq && this.save(), COMMIT_MS).unref();
    else void this.save();
  }

  /** Writes the latest total. Never rejects. */
  save(): Promise<void> {
    this.#saving = this.#saving.then(async () => {
      const text = this.#unsaved;
      this.#unsaved = null;
      if (text !== null) await replaceFile(this.#path, text).catch(this.#onError);
    });
    return this.#saving;
  }
}

/** Returns the recorded total of an interrupted turn, which replaces that in its log; null if the log lacks nothing. */
export async function readUnloggedUsage(
  path: string,
  { turnId, usage: logged }: Pick<OpenTurn, "turnId" | "usage">,
): Promise<TurnUsage | null> {
  const record = parsedRecord((await readIfExists(path)) ?? "");
  if (record?.["turnId"] !== turnId || !isRecord(record["usage"])) return null;
  const recorded = record["usage"] as unknown as TurnUsage;
  const tokensOf = ({ inputTokens, outputTokens }: TurnUsage) => inputTokens + outputTokens;
  return tokensOf(recorded) > (logged?.meteredByProxy === undefined ? 0 : tokensOf(logged)) ? recorded : null;
}
