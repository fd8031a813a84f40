import { createDialogueClient, type OutputOf } from "../../packages/rooms/src/client/index.ts";
import { find, showStatus } from "../shared/elements.ts";
import type { App } from "./main.ts";

type Sample = OutputOf<App["definitions"]["machine"], "sample">;

/** Number of samples in a chart. */
const SHOWN = 60;
/** `scale` is the least value at the top of a chart. */
const CHARTS = [
  { field: "cpu", title: "CPU", unit: "%", scale: 100 },
  { field: "memory", title: "Memory in use", unit: "%", scale: 100 },
  { field: "delayMs", title: "Longest delay of the event loop", unit: "ms", scale: 10 },
  { field: "heapMiB", title: "Heap of this server", unit: "MiB", scale: 50 },
] as const;

const charts = CHARTS.map((chart) => {
  const card = find("section", document.importNode(find<HTMLTemplateElement>("template").content, true));
  find("h2", card).textContent = chart.title;
  find("main").append(card);
  return { ...chart, card };
});

const client = createDialogueClient<App>({ url: location.origin });
await client.connect();
const room = await client.join("machine");

let samples: Sample[] = room.history.map(({ data }) => data).reverse();
room.on("sample", ({ data }) => {
  samples = [...samples, data].slice(-SHOWN);
  draw();
});
room.onReset(() => {
  samples = [];
});
room.onPresence(draw);
client.onConnect(draw);
client.onDisconnect(draw);
draw();

function draw(): void {
  showStatus(client.connected ? `${room.size} watching` : null);
  if (samples.length === 0) return;
  for (const { field, unit, scale, card } of charts) {
    const values = samples.map((each) => each[field]);
    const top = Math.max(scale, ...values);
    const xOf = (index: number) => (100 * index) / Math.max(1, values.length - 1);
    const points = values.map((value, index) => `${xOf(index)},${39 - (36 * value) / top}`).join(" ");
    find(".value", card).textContent = `${values.at(-1)?.toFixed(1)} ${unit}`;
    find("polyline", card).setAttribute("points", points);
    find("polygon", card).setAttribute("points", `${xOf(0)},40 ${points} 100,40`);
  }
}
