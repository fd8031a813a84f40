/** The element at the top of a log, and its position there. It can be found again after the log was redrawn. */
export interface ReadingPlace {
  /** ID of the heading of the turn. */
  readonly headingId: string;
  /** Indexes of the children that lead from the turn to the element. */
  readonly path: readonly number[];
  readonly element: WeakRef<Element>;
  /** Distance of the element's top from that of the log, and its size, in pixels. */
  readonly offset: number;
  readonly width: number;
  readonly height: number;
}

/** Returns the place that a log shows; null if it shows no turn. */
export function placeIn(log: HTMLElement): ReadingPlace | null {
  const { top } = log.getBoundingClientRect();
  const isShown = (element: Element) => {
    const { bottom, height } = element.getBoundingClientRect();
    return bottom > top && height > 1 && !/^(inline|contents)$/.test(getComputedStyle(element).display);
  };
  let element = [...log.querySelectorAll(".turn")].find(isShown);
  const headingId = element?.querySelector("h2[id]")?.id;
  if (element === undefined || headingId === undefined) return null;
  const path: number[] = [];
  // Parts that scroll by themselves move their children.
  while (element.getBoundingClientRect().top < top && getComputedStyle(element).overflowY === "visible") {
    const index: number = [...element.children].findIndex(isShown);
    const child: Element | undefined = element.children[index];
    if (child === undefined) break;
    path.push(index);
    element = child;
  }
  const { top: start, width, height } = element.getBoundingClientRect();
  return { headingId, path, element: new WeakRef(element), offset: start - top, width, height };
}

/** Scrolls a log to a place. Returns false if its turn is not there. */
export function returnTo(log: HTMLElement, place: ReadingPlace): boolean {
  const turn = document.getElementById(place.headingId)?.closest<HTMLElement>(".turn");
  if (turn == null) return false;
  const known = place.element.deref();
  // A turn that was never on the screen has only an estimated height.
  if (!known?.isConnected) turn.style.contentVisibility = "visible";
  const element = known?.isConnected ? known : place.path.reduce<Element>((parent, index) => parent.children[index] ?? parent, turn);
  const { top, width, height } = element.getBoundingClientRect();
  // At another width, the same share of the element's lines is above the edge.
  const scale = width !== place.width && place.offset < 0 ? height / place.height : 1;
  const distance = top - log.getBoundingClientRect().top - Math.max(-height, place.offset * scale);
  if (height > 0 && Math.abs(distance) >= 1) log.scrollTop += distance;
  return true;
}
