import type { JSX } from "preact";
import type { Share } from "../page/layout.ts";

/** Change by an arrow key, in percent. */
const STEP = 2;

interface SplitterProps {
  readonly label: string;
  /** Direction of the line. The part that it resizes is right of it, or below it. */
  readonly orientation: "vertical" | "horizontal";
  readonly share: Share;
}

/** A line that resizes a part of its parent element, by pointer or by keys. A double click restores the initial size. */
export function Splitter({ label, orientation, share }: SplitterProps): JSX.Element {
  const { min, max, initial, current } = share;
  const isVertical = orientation === "vertical";
  const resize = (percent: number) => share.set(Math.min(max, Math.max(min, Math.round(percent * 10) / 10)));
  const drag = ({ currentTarget, pointerId, clientX, clientY }: PointerEvent & { currentTarget: HTMLElement }) => {
    if (!currentTarget.hasPointerCapture(pointerId) || currentTarget.parentElement === null) return;
    const { right, bottom, width, height } = currentTarget.parentElement.getBoundingClientRect();
    resize(100 * (isVertical ? (right - clientX) / width : (bottom - clientY) / height));
  };
  const press = (event: KeyboardEvent) => {
    const [grow, shrink] = isVertical ? ["ArrowLeft", "ArrowRight"] : ["ArrowUp", "ArrowDown"];
    const sizes: Record<string, number> = { [grow]: current.value + STEP, [shrink]: current.value - STEP, Home: min, End: max };
    const size = sizes[event.key];
    if (size === undefined || event.altKey) return;
    event.preventDefault();
    resize(size);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: a rule cannot be operated
    <div
      class={`splitter ${orientation}`}
      role="separator"
      tabIndex={0}
      aria-label={label}
      aria-orientation={orientation}
      aria-valuemin={min}
      aria-valuemax={max}
      aria-valuenow={Math.round(current.value)}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        // Otherwise dragging selects text.
        event.preventDefault();
        event.currentTarget.setPointerCapture(event.pointerId);
      }}
      onPointerMove={drag}
      onDblClick={() => resize(initial)}
      onKeyDown={press}
    />
  );
}
