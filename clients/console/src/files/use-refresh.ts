import type { RefObject } from "preact";
import { useEffect, useRef } from "preact/hooks";

/** Time after which changes are found that no event reports, such as those from a terminal, in ms. */
const POLL_MS = 5000;
/** Pause after a refresh for each of its requests, in ms. It keeps a busy agent from using up the person's rate limit. */
const PAUSE_PER_REQUEST_MS = 300;

/**
 * Refreshes a part of the page while it is visible: when it appears, when one of the values changes, and from time to time.
 *
 * @param refresh returns the number of its requests. Never rejects
 */
export function useRefresh(element: RefObject<HTMLElement | null>, refresh: () => Promise<number>, dependencies: readonly unknown[]): void {
  const latest = useRef({ refresh, request: () => {} });
  latest.current.refresh = refresh;
  useEffect(() => {
    let [isVisible, isRunning, isRequested] = [false, false, false];
    let timer: ReturnType<typeof setTimeout> | undefined;
    const request = async () => {
      isRequested = true;
      if (isRunning || !isVisible || document.hidden) return;
      [isRunning, isRequested] = [true, false];
      clearTimeout(timer);
      const pause = PAUSE_PER_REQUEST_MS * (await latest.current.refresh());
      await new Promise((resolve) => setTimeout(resolve, pause));
      isRunning = false;
      timer = setTimeout(request, isRequested ? 0 : POLL_MS + pause);
    };
    latest.current.request = request;
    const observer = new IntersectionObserver((entries) => {
      isVisible = entries.at(-1)?.isIntersecting ?? false;
      void request();
    });
    if (element.current !== null) observer.observe(element.current);
    document.addEventListener("visibilitychange", request);
    return () => {
      isVisible = false;
      observer.disconnect();
      document.removeEventListener("visibilitychange", request);
    };
  }, []);
  useEffect(() => void latest.current.request(), [...dependencies]);
}
