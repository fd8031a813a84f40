import type { Model, Program, Union } from "@typespec/compiler";
import { $ } from "@typespec/compiler/typekit";
import { durables, durableUnions } from "./decorators.ts";
import { protocolOf } from "./protocol-of.ts";

/** Implements `@everyDurable`. The decorator cannot do it, because it runs before the events of later files are known. */
export function addDurableEvents(program: Program): void {
  for (const union of durableUnions.keys(program) as Union[]) {
    const listed = new Set([...union.variants.values()].map(({ type }) => type));
    for (const type of durables.keys(program) as Model[]) {
      if (listed.has(type) || protocolOf(program, type) !== protocolOf(program, union)) continue;
      const variant = $(program).unionVariant.create({ type, union });
      union.variants.set(variant.name, variant);
    }
  }
}
