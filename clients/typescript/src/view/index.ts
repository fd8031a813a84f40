export { paragraphBreak } from "../generated/paragraph-break.ts";
export { advance, keepLatest, prepend } from "./advance.ts";
export { describeTestChanges, describeTestRun, describeVerdict, type ResultText } from "./comparison-text.ts";
export { changesOf, describeEntry, type EntryText, type ValueChange } from "./entry-text.ts";
export { isContinued } from "./merge-items.ts";
export * from "./review-text.ts";
export { distinctOptions, failureOf, type ProcessView, processOf, separatesText, textOf, untakenGuidanceOf } from "./selectors.ts";
export * from "./session-view.ts";
