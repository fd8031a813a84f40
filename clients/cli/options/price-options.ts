import type { AgentPricing } from "#sdk";
import { enteredAmount, enteredPrice, type PriceAmount } from "../../shared/price-amounts.ts";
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

/** Returns the price that the options describe. See `enteredPrice`. */
export function priceOfOptions(options: { [Name in PriceOption]?: string | undefined }, stored?: AgentPricing): AgentPricing | undefined {
  return enteredPrice((name) => enteredAmount(`--${OPTION_OF[name]}`, options[OPTION_OF[name]]), stored);
}
