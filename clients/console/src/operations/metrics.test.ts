import { expect, test } from "vitest";
import { answerTime, eventRate, metricSeries, periodOf, readMetrics, type Sample } from "./metrics.ts";

function at(seconds: number, events: number, fast: number, slow: number): Sample {
  const sample = readMetrics(
    `# HELP diminuendo_events_total Events.
diminuendo_connections 3
diminuendo_running_turns 1
diminuendo_events_total ${events}
diminuendo_message_duration_seconds_bucket{le="0.001",type="ping"} ${fast}
diminuendo_message_duration_seconds_bucket{le="0.01",type="ping"} ${fast + slow}
diminuendo_message_duration_seconds_bucket{le="+Inf",type="ping"} ${fast + slow}
diminuendo_message_duration_seconds_bucket{le="0.001",type="run_turn"} 0
diminuendo_message_duration_seconds_bucket{le="0.01",type="run_turn"} 0
diminuendo_message_duration_seconds_bucket{le="+Inf",type="run_turn"} 0
`,
    seconds * 1000,
  );
  if (sample === null) throw new Error("The metrics were not read.");
  return sample;
}

test("rates and times are those between two samples", () => {
  const samples = [at(0, 100, 10, 0), at(5, 600, 110, 0), at(10, 600, 110, 5)];
  expect(metricSeries(samples, ({ connections }) => connections)).toMatchObject({ current: 3, points: [{}, {}, {}] });
  expect(eventRate(samples).points.map(({ value }) => value)).toEqual([100, 0]);
  expect(answerTime(samples).points).toEqual([
    { at: 5000, value: 1 },
    { at: 10_000, value: 10 },
  ]);
});

test("a gateway that was restarted has no negative rate, and without answers there is no time", () => {
  const samples = [at(0, 900, 50, 0), at(5, 10, 2, 0)];
  expect(eventRate(samples).current).toBe(0);
  expect(answerTime(samples).current).toBeNull();
  expect(eventRate([]).current).toBeNull();
});

test("lines cover at least the last minute, and at most the last 15", () => {
  const after = (...seconds: number[]) => periodOf(seconds.map((second) => at(second, 0, 0, 0)));
  expect(after(1000)).toEqual({ from: 940_000, to: 1_000_000 });
  expect(after(1000, 1060)).toEqual({ from: 1_000_000, to: 1_060_000 });
  expect(after(1000, 1061)).toEqual({ from: 1_000_000, to: 1_061_000 });
  expect(after(1000, 1900)).toEqual({ from: 1_000_000, to: 1_900_000 });
  expect(after(1000, 1901)).toEqual({ from: 1_001_000, to: 1_901_000 });
});

test("the page of a proxy has no metrics", () => {
  expect(readMetrics("<!doctype html><title>Sign in</title>", 0)).toBeNull();
});
