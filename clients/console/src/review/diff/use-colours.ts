import { useLoaded } from "../../ui/use-loaded.ts";
import type { DiffLine } from "./diff-lines.ts";
import { type Token, tokensByLine } from "./line-tokens.ts";

/** Maximum length of a file that is coloured. Longer ones would block the page. */
const MAX_FILE_LENGTH = 400_000;
/** Maximum length of a line of such a file. Longer lines are generated, and some grammars take quadratic time for them. */
const MAX_LINE_LENGTH = 5000;

/** The tokens of each line of the earlier and the new file. A side without colours is empty. */
export interface Colours {
  readonly old: readonly (readonly Token[])[];
  readonly new: readonly (readonly Token[])[];
}

/** Colours both versions of a file as a whole, after its diff was drawn. Null until then, and if the grammars cannot be loaded. */
export function useColours(path: string, lines: readonly DiffLine[]): Colours | null {
  const { value } = useLoaded(async () => {
    const { highlight } = await import("../../content/highlight.ts");
    const language = path.split(/[./]/).at(-1) ?? "";
    const colour = async (without: DiffLine["kind"]) => {
      const texts = lines.filter(({ kind }) => kind !== without).map(({ text }) => text);
      const code = texts.join("\n");
      if (code.length > MAX_FILE_LENGTH || texts.some(({ length }) => length > MAX_LINE_LENGTH)) return [];
      // The page handles input between the two versions.
      await new Promise((resolve) => setTimeout(resolve));
      return tokensByLine(highlight(code, language) ?? []);
    };
    const hasRemoved = lines.some(({ kind }) => kind === "removed");
    return { lines, new: await colour("removed"), old: hasRemoved ? await colour("added") : [] };
  }, [lines]);
  return value?.lines === lines ? value : null;
}
