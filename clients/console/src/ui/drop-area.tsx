import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";

interface DropAreaProps {
  readonly isEnabled: boolean;
  readonly onDrop: (data: DataTransfer) => void;
  readonly children: ComponentChildren;
}

/** An area that takes dropped files. It needs a button that does the same. */
export function DropArea({ isEnabled, onDrop, children }: DropAreaProps): JSX.Element {
  const [isOver, setOver] = useState(false);
  const over = (event: DragEvent) => {
    if (!isEnabled || !event.dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    setOver(true);
  };
  const drop = (event: DragEvent) => {
    setOver(false);
    if (!isEnabled || event.dataTransfer === null) return;
    event.preventDefault();
    onDrop(event.dataTransfer);
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: a button does the same as dropping
    <div class={`drop-area ${isOver ? "over" : ""}`} onDragOver={over} onDragLeave={() => setOver(false)} onDrop={drop}>
      {children}
    </div>
  );
}
