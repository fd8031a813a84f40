import type { JSX } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { isDarkTheme } from "../../page/layout.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { useLoaded } from "../../ui/use-loaded.ts";
import { CopyButton } from "../code-block.tsx";

/**
 * A Mermaid diagram. It is an image, so that it can run and load nothing. Its source is shown until it is drawn, and if it cannot be.
 */
export function Diagram({ source }: { source: string }): JSX.Element {
  const isDark = isDarkTheme.value;
  const { value, problem } = useLoaded(async () => (await import("./draw-diagram.ts")).drawDiagram(source, isDark), [source, isDark]);
  const address = useMemo(() => (value === null ? null : URL.createObjectURL(value.image)), [value]);
  useEffect(() => () => URL.revokeObjectURL(address ?? ""), [address]);
  const [shown, setShown] = useState<"image" | "source" | "enlarged">("image");
  const [broken, setBroken] = useState<string | null>(null);
  const image = () =>
    value !== null &&
    address !== null && <img src={address} width={value.width} height={value.height} alt="Diagram" onError={() => setBroken(address)} />;
  const isDrawn = address !== null && address !== broken;
  return (
    <figure class="code diagram">
      <figcaption>
        <span class="push">mermaid</span>
        {isDrawn && (
          <>
            <Button variant="quiet" onClick={() => setShown("enlarged")}>
              Enlarge
            </Button>
            <Button variant="quiet" onClick={() => setShown(shown === "source" ? "image" : "source")}>
              {shown === "source" ? "Show diagram" : "Show source"}
            </Button>
          </>
        )}
        <CopyButton content={source} />
      </figcaption>
      {isDrawn && shown !== "source" ? (
        image()
      ) : (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls sideways has to take the focus
        <pre tabIndex={0}>
          <code>{source}</code>
        </pre>
      )}
      {problem !== null && <p class="diagram-problem">This diagram cannot be drawn. {problem.message}</p>}
      {shown === "enlarged" && (
        <Dialog title="Diagram" class="diagram-dialog" onClose={() => setShown("image")}>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls sideways has to take the focus */}
          <div tabIndex={0}>{image()}</div>
        </Dialog>
      )}
    </figure>
  );
}
