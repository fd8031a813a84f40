import { parentPort } from "node:worker_threads";
import type { ModelRequest, ToModelThread } from "../model-request.ts";
import { modelTraits } from "../providers/model-traits.ts";
import { EndpointFetch } from "./endpoint-fetch.ts";
import { expectedUsage } from "./expected-usage.ts";
import { modelFailure } from "./model-failure.ts";
import { Outbox } from "./outbox.ts";
import { RequestCounter } from "./request-counter.ts";
import { type PartSink, retryTransient, streamRequest } from "./stream-request.ts";

/* Sends the requests of all model agents, so that reading their answers does not delay the gateway's main thread. */

// The warnings of the AI SDK go to standard error, and may quote the conversation.
globalThis.AI_SDK_LOG_WARNINGS = false;

const port = parentPort;
if (port === null) throw new Error("This module runs in a worker thread.");
const outbox = new Outbox((message) => port.postMessage(message));
const fetches = new EndpointFetch(() => outbox.unavailable(fetches.unavailable));
const running = new Map<number, AbortController>();

port.on("message", (message: ToModelThread) => {
  switch (message.type) {
    case "request":
      void run(message.id, message.request);
      break;
    case "traits":
      void modelTraits(message.endpoint, message.mayLoad).then((answer) =>
        outbox.open(message.id, new AbortController().signal).end({ answer }),
      );
      break;
    case "cancel":
      running.get(message.id)?.abort();
      break;
    case "taken":
      outbox.taken(message.id, message.units);
      break;
  }
});

async function run(id: number, request: ModelRequest): Promise<void> {
  const cancelled = new AbortController();
  running.set(id, cancelled);
  const sink = outbox.open(id, cancelled.signal);
  const counter = new RequestCounter(expectedUsage(request), cancelled.signal);
  const counted: Pick<EndpointFetch, "of"> = { of: (...endpoint) => counter.watch(fetches.of(...endpoint)) };
  const send = (parts: PartSink) => streamRequest(request, counted, parts, cancelled.signal);
  try {
    sink.end({ answer: await retryTransient(send, sink, cancelled.signal), used: counter.end() });
  } catch (error) {
    sink.end({ failure: modelFailure(error, request), used: counter.end() });
  } finally {
    running.delete(id);
  }
}
