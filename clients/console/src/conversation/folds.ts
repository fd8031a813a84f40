import { useState } from "preact/hooks";

/** The runs and calls that the reader has opened or closed. They outlast the page of a session, as the reading place depends on them. */
const chosen = new Map<string, boolean>();

/** Returns whether something is open, and a function that records the reader's choice. @param id unique among all turns */
export function useFold(id: string, isOpenByItself: boolean): [isOpen: boolean, choose: (isOpen: boolean) => void] {
  const [, redraw] = useState({});
  const choose = (isOpen: boolean) => {
    chosen.set(id, isOpen);
    redraw({});
  };
  return [chosen.get(id) ?? isOpenByItself, choose];
}
