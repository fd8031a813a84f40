import type { JSX } from "preact";
import type { AgentPricing } from "#sdk";
import { enteredAmount, enteredPrice, PRICE_AMOUNTS, type PriceAmount } from "../../../shared/price-amounts.ts";

const AMOUNT_NAMES: Record<PriceAmount, string> = {
  inputTokens: "1,000 input tokens",
  outputTokens: "1,000 output tokens",
  cachedInputTokens: "1,000 cache reads (optional)",
  cacheWriteTokens: "1,000 cache writes (optional)",
  turn: "Each turn (optional)",
  reserve: "Reserved before a turn (optional)",
};

interface PriceFieldsProps {
  readonly agentType: string;
  readonly price?: AgentPricing | undefined;
  readonly isReadOnly?: boolean;
}

/** Fields for the price of an agent. */
export function PriceFields({ agentType, price, isReadOnly = false }: PriceFieldsProps): JSX.Element {
  return (
    <>
      {PRICE_AMOUNTS.map((amount) => (
        <label key={amount} class="field price-field">
          {AMOUNT_NAMES[amount]}
          <input
            class="input"
            name={`price:${agentType} ${amount}`}
            inputMode="decimal"
            autoComplete="off"
            readOnly={isReadOnly}
            defaultValue={price?.[amount] ?? ""}
          />
        </label>
      ))}
    </>
  );
}

/** Returns the price in the `PriceFields` of an agent. See `enteredPrice`. */
export function readPrice(data: FormData, agentType: string, stored?: AgentPricing): AgentPricing | undefined {
  return enteredPrice(
    (amount) =>
      enteredAmount(`Price of ${agentType}, in credits, ${AMOUNT_NAMES[amount]}`, data.get(`price:${agentType} ${amount}`)?.toString()),
    stored,
  );
}
