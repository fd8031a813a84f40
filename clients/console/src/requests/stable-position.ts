/** Time for which a request has to be shown in one place before it can be answered, in ms, so that nobody allows what they did not read. */
export const READING_MS = 500;

/** Place of a card on the page, and the time since when it has been there. */
export class StablePosition {
  #place = "";
  #since = Number.NEGATIVE_INFINITY;

  /** Stores the place at a time in ms. Returns whether the card has stayed in place long enough. */
  isAt(place: string, time: number): boolean {
    if (place !== this.#place) {
      this.#place = place;
      this.#since = time;
    }
    return time - this.#since >= READING_MS;
  }
}

/** Returns the place and size of an element within the page. Scrolling does not change it, since people then move the card themselves. */
export function elementPlace(element: HTMLElement): string {
  let top = 0;
  for (let part: HTMLElement | null = element; part !== null; part = part.offsetParent as HTMLElement | null) top += part.offsetTop;
  return `${top} ${element.offsetWidth} ${element.offsetHeight}`;
}
