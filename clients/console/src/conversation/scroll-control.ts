import { placeIn, type ReadingPlace, returnTo } from "./reading-place.ts";
import { distanceToEnd, isBackAtEnd, isMovedUp, NEAR, type ScrollState, scrollsUp } from "./scroll-state.ts";

export interface ScrollListeners {
  /** Called when the reader comes near the start, or is still there when the content has changed. */
  readonly onStart: (isMovedUp: boolean) => void;
  readonly onFollow: (isFollowing: boolean) => void;
  /** Called with whether the end is out of sight, and stays so. */
  readonly onBehind: (isBehind: boolean) => void;
}

/** Distance from the start at which earlier content is loaded, in pixels. */
const EARLY = 800;
/** Time after a key, or after a finger or button was released, in which scrolling still is the reader's, in ms. */
const GESTURE_MS = 250;
/** Share of the log's height that Page Up and Page Down scroll. */
const PAGE_SHARE = 0.875;
/** Maximum number of times that earlier turns are loaded to find a place. Its turn may have been rewound. */
const MAX_LOADS = 20;

/** Keeps a log at its end, or at the place to which the reader has scrolled. Never scrolls against a gesture. */
export class ScrollControl {
  readonly #log: HTMLElement;
  readonly #listeners: ScrollListeners;
  readonly #stop = new AbortController();
  #isFollowing = true;
  #place: ReadingPlace | null = null;
  /** A place of an earlier visit whose turn is not loaded yet, and the first turns after each load. */
  #sought: { readonly place: ReadingPlace; readonly firstTurns: Set<Element | null> } | null = null;
  #last: ScrollState;
  #isGesture = false;
  #isPressed = false;
  #gestureTimer: ReturnType<typeof setTimeout> | undefined;

  /** @param place where the reader was; null for the end */
  constructor(log: HTMLElement, place: ReadingPlace | null, listeners: ScrollListeners) {
    this.#log = log;
    this.#listeners = listeners;
    this.#last = scrollState(log);
    this.#setFollowing(true);
    if (place !== null) this.#sought = { place, firstTurns: new Set() };
    const options = { signal: this.#stop.signal, passive: true };
    log.addEventListener("scroll", () => this.#scrolled(), options);
    log.addEventListener("click", ({ target }) => requestAnimationFrame(() => this.#keepInSight(target)), options);
    // The browser's search opens what it has found, and scrolls there.
    log.addEventListener("beforematch", () => this.#leaveEnd(null), options);
    log.addEventListener("wheel", (event) => this.#wheel(event), options);
    log.addEventListener("touchstart", (event) => this.#touch(event), options);
    log.addEventListener("pointerdown", (event) => event.pointerType === "mouse" && event.button === 0 && this.#press(), options);
    // Not every browser reports the release of a scrollbar.
    for (const type of ["pointerup", "pointermove", "pointercancel"] as const) {
      addEventListener(
        type,
        (event) => event.pointerType === "mouse" && event.buttons === 0 && this.#isPressed && this.#release(),
        options,
      );
    }
    addEventListener("keydown", (event) => this.#key(event), { signal: this.#stop.signal });
    const observer = new ResizeObserver(() => this.#resized());
    for (const element of [log, ...log.children]) observer.observe(element);
    this.#stop.signal.addEventListener("abort", () => observer.disconnect());
    this.#resized();
  }

  /** Returns the reader's place; null at the end. */
  close(): ReadingPlace | null {
    this.#stop.abort();
    clearTimeout(this.#gestureTimer);
    return this.#sought?.place ?? (this.#isFollowing ? null : this.#place);
  }

  toEnd(): void {
    this.#isGesture = false;
    this.#sought = null;
    this.#setFollowing(true);
    this.#resized();
  }

  /** Scrolls to an element, and stays there. */
  show(element: Element, place?: Range): void {
    this.#sought = null;
    this.#setFollowing(false);
    element.scrollIntoView({ block: "start" });
    // A range cannot scroll itself into view, and may be in an output that scrolls too.
    for (let frame = place?.startContainer.parentElement; place && frame && this.#log.contains(frame); frame = frame.parentElement) {
      const [inner, outer] = [place.getBoundingClientRect(), frame.getBoundingClientRect()];
      if (inner.top < outer.top || inner.bottom > outer.bottom) frame.scrollTop += inner.top - outer.top - outer.height / 3;
      if (inner.right > outer.right) frame.scrollLeft += inner.left - outer.left - outer.width / 3;
    }
    this.#note(true);
  }

  /** Stops following if the reader has opened so much that the end would push its first line out of sight. */
  #keepInSight(target: EventTarget | null): void {
    const opener = target instanceof Element ? target.closest("[open] > summary, [aria-expanded=true]") : null;
    if (opener === null || !this.#isFollowing) return;
    if (opener.getBoundingClientRect().top - distanceToEnd(this.#log) >= this.#log.getBoundingClientRect().top) return;
    this.#setFollowing(false);
    this.#note(true);
  }

  #scrolled(): void {
    const [before, now] = [this.#last, scrollState(this.#log)];
    if (now.clientWidth === 0 || now.clientWidth !== before.clientWidth) return;
    const isUp = isMovedUp(before, now, this.#isGesture);
    if (isUp) this.#sought = null;
    if (isUp || isBackAtEnd(before, now)) this.#setFollowing(!isUp);
    // Browsers keep what is on the screen in place when something is added above it, but not at the very start.
    if (now.scrollTop === 0) this.#log.scrollTop = 1;
    this.#note(now.scrollTop !== before.scrollTop);
    if (now.scrollTop < EARLY) this.#listeners.onStart(isUp);
  }

  #resized(): void {
    const log = this.#log;
    // While it is hidden, it has no position.
    if (log.clientWidth === 0) {
      this.#last = scrollState(log);
      return;
    }
    if (this.#sought !== null) this.#seek(this.#sought.place, this.#sought.firstTurns);
    // A move whose event has not arrived yet.
    else if (log.scrollTop !== this.#last.scrollTop && log.clientWidth === this.#last.clientWidth) this.#scrolled();
    let isPlaced = false;
    if (!this.#isFollowing) isPlaced = this.#place !== null && returnTo(log, this.#place);
    else if (!this.#isGesture) log.scrollTop = log.scrollHeight;
    this.#note(!isPlaced);
  }

  #seek(place: ReadingPlace, firstTurns: Set<Element | null>): void {
    if (document.getElementById(place.headingId) !== null) {
      this.#sought = null;
      this.#place = place;
      this.#setFollowing(false);
    } else if (firstTurns.add(this.#log.querySelector(".turn")).size > MAX_LOADS) this.#sought = null;
    else this.#listeners.onStart(true);
  }

  /** Records the position, so that later moves can be detected. */
  #note(hasMoved: boolean): void {
    this.#last = scrollState(this.#log);
    if (hasMoved && !this.#isFollowing) this.#place = placeIn(this.#log);
    this.#listeners.onBehind(!this.#isFollowing && distanceToEnd(this.#last) >= NEAR);
  }

  #setFollowing(isFollowing: boolean): void {
    this.#isFollowing = isFollowing;
    if (isFollowing) this.#place = null;
    // The browser's own corrections would look like moves of the reader.
    this.#log.style.overflowAnchor = isFollowing ? "none" : "";
    this.#listeners.onFollow(isFollowing);
  }

  #wheel({ deltaX, deltaY, ctrlKey, target }: WheelEvent): void {
    if (ctrlKey || Math.abs(deltaY) <= Math.abs(deltaX)) return;
    if (deltaY < 0) this.#leaveEnd(target);
    // The end may have moved on when the browser gets there.
    else if (!this.#isFollowing && deltaY >= distanceToEnd(this.#log)) this.toEnd();
  }

  /** Stops following before the browser begins to scroll: a write of the position would cancel its animation. */
  #leaveEnd(target: EventTarget | null): void {
    const isInside = target instanceof HTMLElement && this.#log.contains(target);
    if (!scrollsUp(isInside ? target : this.#log, this.#log)) return;
    this.#sought = null;
    this.#setFollowing(false);
  }

  #touch({ target }: TouchEvent): void {
    this.#press();
    // The events of a touch go to its first target, also after new text has replaced that.
    for (const type of ["touchend", "touchcancel"]) target?.addEventListener(type, this.#release, { once: true, passive: true });
  }

  #key(event: KeyboardEvent): void {
    const { key, target, altKey, shiftKey, metaKey, ctrlKey } = event;
    if (event.defaultPrevented || !(target instanceof HTMLElement)) return;
    const isInLog = this.#log.contains(target) && !target.matches("input, textarea, select");
    const isInComposer = target.matches(".composer textarea") && target.scrollHeight <= target.clientHeight;
    if ((key === "PageUp" || key === "PageDown") && !shiftKey && !ctrlKey && (isInComposer || target === document.body)) {
      event.preventDefault();
      if (key === "PageUp") this.#leaveEnd(null);
      this.#log.scrollBy(0, (key === "PageUp" ? -PAGE_SHARE : PAGE_SHARE) * this.#log.clientHeight);
    } else if (isInLog && (key === "End" || (key === "ArrowDown" && metaKey)) && !shiftKey) {
      // The browser would aim at where the end is now.
      event.preventDefault();
      this.toEnd();
    } else if (isInLog && !altKey && (/^(ArrowUp|PageUp|Home)$/.test(key) || (key === " " && shiftKey))) this.#leaveEnd(target);
    else if (key === "F3" || (key === "f" && (ctrlKey || metaKey))) this.#leaveEnd(null);
    else if (key === "Tab" || (key === "ArrowUp" && altKey)) this.#release();
  }

  #press(): void {
    clearTimeout(this.#gestureTimer);
    this.#isPressed = true;
    this.#isGesture = true;
  }

  /** Lets a gesture last for a moment, and then end. */
  readonly #release = (): void => {
    this.#press();
    this.#isPressed = false;
    this.#gestureTimer = setTimeout(() => {
      if (this.#stop.signal.aborted) return;
      if (this.#log.scrollTop !== this.#last.scrollTop) this.#scrolled();
      this.#isGesture = false;
      if (this.#isFollowing) this.#resized();
    }, GESTURE_MS);
  };
}

function scrollState({ scrollTop, scrollHeight, clientHeight, clientWidth }: HTMLElement): ScrollState {
  return { scrollTop, scrollHeight, clientHeight, clientWidth };
}
