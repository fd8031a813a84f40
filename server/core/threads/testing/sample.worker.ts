import { invalidField } from "../../request/gateway-error.ts";
import { serveTasks } from "../serve-tasks.ts";

export interface SampleTasks {
  match: { request: string; result: boolean };
  allocate: { request: null; result: never };
  reject: { request: string; result: never };
}

serveTasks<SampleTasks>({
  match: (text) => /^(a+)+$/.test(text),
  allocate() {
    const kept: number[][] = [];
    for (;;) kept.push(Array(10_000).fill(0));
  },
  reject: (path) => Promise.reject(invalidField(path, "is wrong")),
});
