import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { FormulaMatch } from "./formula-syntax.ts";

/** Null until the first formula has loaded it. */
const typesetter = signal<typeof import("./typeset.ts") | null>(null);

/** A formula. It is shown as written while it is incomplete, until KaTeX is loaded, and if KaTeX rejects it. */
export function Formula({ raw, tex, isDisplay }: FormulaMatch): JSX.Element {
  const element = useRef<HTMLSpanElement>(null);
  const typeset = typesetter.value?.typeset;
  useLayoutEffect(() => {
    const { current } = element;
    if (current === null) return;
    if (typeset === undefined) {
      import("./typeset.ts").then(
        (loaded) => {
          typesetter.value = loaded;
        },
        // The source is still readable.
        () => undefined,
      );
    }
    current.title = "";
    try {
      if (tex !== null && typeset !== undefined) return typeset(tex, current, isDisplay);
    } catch (error) {
      current.title = (error as Error).message;
    }
    current.replaceChildren(Object.assign(document.createElement("code"), { textContent: raw.trim() }));
  }, [raw, tex, isDisplay, typeset]);
  // A formula that scrolls sideways has to take the focus.
  return <span ref={element} class={isDisplay ? "formula display" : "formula"} dir="ltr" tabIndex={isDisplay ? 0 : undefined} />;
}
