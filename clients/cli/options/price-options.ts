import type { AgentPricing } from "#sdk";
import { chosenAmounts, enteredAmount, enteredPrice, type PriceAmount } from "../../shared/price-amounts.ts";
import type { Options } from "../arguments.ts";

/** Options that set the price of an agent. */
export const PRICE_OPTIONS = {
  "input-price": { value: "CREDITS", about: "price of 1,000 input tokens" },
  "output-price": { value: "CREDITS", about: "price of 1,000 output tokens" },
  "cache-read-price": { value: "CREDITS", about: "price of 1,000 tokens read from a cache (default: as input)" },
  "cache-write-price": { value: "CREDITS", about: "price of 1,000 tokens written to a cache (default: as input)" },
  "turn-price": { value: "CREDITS", about: "price of each turn" },
  reserve: { value: "CREDITS", about: "credits to reserve before a turn (default: the highest price)" },
} as const satisfies Options;

type PriceOption = keyof typeof PRICE_OPTIONS;

const OPTION_OF: Readonly<Record<PriceAmount, PriceOption>> = {
  inputTokens: "input-price",
  outputTokens: "output-price",
  cachedInputTokens: "cache-read-price",
  cacheWriteTokens: "cache-write-price",
  turn: "turn-price",
  reserve: "reserve",
};

type PriceValues = { readonly [Name in PriceOption]?: string | undefined };

/** Whether any option names an amount. Pure. */
export function namesPrice(options: PriceValues): boolean {
  return Object.values(OPTION_OF).some((option) => options[option] !== undefined);
}

/** Returns the stored price with the amounts that the options name. An empty value removes an amount. See `enteredPrice`. */
export function priceOfOptions(options: PriceValues, stored: AgentPricing | undefined): AgentPricing | undefined {
  const kept = stored === undefined ? {} : chosenAmounts(stored);
  return enteredPrice((name) => enteredAmount(`--${OPTION_OF[name]}`, options[OPTION_OF[name]] ?? kept[name]), stored);
}
