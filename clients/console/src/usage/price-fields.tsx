import type { JSX } from "preact";
import type { AgentPricing } from "#sdk";
import { enteredAmount, enteredPrice, PRICE_AMOUNTS } from "../../../shared/price-amounts.ts";
import { usageText as text } from "../texts/usage.ts";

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
          {text.amounts[amount]}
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
    (amount) => enteredAmount(`${text.priceOf(agentType)}, ${text.amounts[amount]}`, data.get(`price:${agentType} ${amount}`)?.toString()),
    stored,
  );
}
