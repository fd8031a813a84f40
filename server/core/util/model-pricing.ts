import type { AgentPricing, TokenPricing } from "../../../generated/gateway/types.ts";

/** Returns the price of a model: that of the longest name in the catalogue with which the name of the model begins. */
export function modelPricing(pricing: AgentPricing, model: string): TokenPricing {
  let [longest, found]: [string, TokenPricing] = ["", pricing];
  for (const [name, price] of Object.entries(pricing.models ?? {})) {
    if (model.startsWith(name) && name.length > longest.length) [longest, found] = [name, price];
  }
  return found;
}
