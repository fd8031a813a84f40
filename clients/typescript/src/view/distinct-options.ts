import type { AgentSettings, SessionOption } from "../generated/types.ts";

/** Returns the options to show beside the modes. Some agents repeat their modes as an option, which is omitted. */
export function distinctOptions({
  modes,
  options,
}: Pick<AgentSettings, "modes"> & { readonly options: readonly SessionOption[] }): SessionOption[] {
  const isMode = (value: string) => modes?.available.some(({ modeId }) => modeId === value) === true;
  return options.filter(({ category, choices }) => category !== "mode" || !choices?.every(({ value }) => isMode(value)));
}
