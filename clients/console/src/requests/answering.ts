import type { RefObject } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { type Answer, GatewayError, type PendingRequest } from "#sdk";
import { client } from "../gateway/client.ts";
import { untilAnswered } from "../gateway/reconnection.ts";
import { elementPlace, StablePosition } from "./stable-position.ts";

/** Interval at which the place of a card is checked, in ms. */
const CHECK_MS = 100;

export interface Answering {
  /** For the element that shows the request. */
  readonly card: RefObject<HTMLElement | null>;
  /** Sends an answer, unless the request has only just appeared or moved. */
  readonly answer: (answer: Answer) => void;
  readonly isSending: boolean;
  /** The reason why the last answer was not accepted. */
  readonly problem: string | null;
}

/** Answers a request. */
export function useAnswering({ sessionId, requestId }: Pick<PendingRequest, "sessionId" | "requestId">): Answering {
  const card = useRef<HTMLElement>(null);
  const place = useRef(new StablePosition());
  const [isSending, setSending] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const isSettled = () => card.current !== null && place.current.isAt(`${requestId} ${elementPlace(card.current)}`, performance.now());
  useEffect(() => {
    setSending(false);
    setProblem(null);
    isSettled();
    const timer = setInterval(isSettled, CHECK_MS);
    return () => clearInterval(timer);
  }, [requestId]);
  const answer = (given: Answer) => {
    if (isSending || !isSettled()) return;
    setSending(true);
    setProblem(null);
    let attempts = 0;
    const send = () => {
      attempts += 1;
      return client.answerQuestion({ ...given, sessionId, requestId });
    };
    // Without a connection the answer waits for one.
    untilAnswered(send).catch((error: Error) => {
      const isClosed = error instanceof GatewayError && error.code === "QUESTION_NOT_FOUND";
      // The first attempt may have arrived although its connection was lost. The request then leaves the page.
      if (isClosed && attempts > 1) return;
      setSending(false);
      setProblem(isClosed ? "Somebody else has answered already." : error.message);
    });
  };
  return { card, answer, isSending, problem };
}
