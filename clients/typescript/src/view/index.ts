export { paragraphBreak } from "../generated/paragraph-break.ts";
export { advance, keepLatest, prepend } from "./advance.ts";
export { describeTestChanges, describeTestRun, describeVerdict, type ResultText } from "./comparison-text.ts";
export { distinctOptions } from "./distinct-options.ts";
export { changesOf, describeEntry, type EntryText, type ValueChange } from "./entry-text.ts";
export { isContinued } from "./merge-items.ts";
export { type ProcessView, processOf } from "./process-view.ts";
export * from "./session-view.ts";
export { separatesText, textOf } from "./turn-text.ts";
