import type { ComponentChildren, JSX } from "preact";
import { useState } from "preact/hooks";
import { number } from "../page/format.ts";
import { Failure } from "../ui/failure.tsx";
import { Skeleton } from "../ui/status.tsx";
import type { Listed } from "./use-lists.ts";

/** Number of items from which on a list can be searched. */
const SEARCHED_FROM = 10;

interface ListSectionProps<Item> {
  readonly title: string;
  readonly description?: string;
  readonly list: Listed<Item>;
  /** Shown in place of an empty list. */
  readonly empty?: string;
  readonly searchLabel?: string;
  readonly matches?: (item: Item, search: string) => boolean;
  /** Button beside the title. */
  readonly action?: ComponentChildren;
  /** Whether further items are not loaded. The title then has no count. */
  readonly isPartial?: boolean;
  /** Last row. */
  readonly footer?: ComponentChildren;
  /** Draws an item. */
  readonly children: (item: Item) => JSX.Element;
}

/** A titled list with a search field if it is long. `find` in the address fills the field. */
export function ListSection<Item>(properties: ListSectionProps<Item>): JSX.Element {
  const { title, description, list, empty, searchLabel, matches = () => true, action, isPartial, footer, children } = properties;
  const [search, setSearch] = useState(() => new URLSearchParams(location.search).get("find") ?? "");
  const items = list.value ?? [];
  const isLong = searchLabel !== undefined && items.length >= SEARCHED_FROM;
  const found = isLong && search.trim() !== "" ? items.filter((item) => matches(item, search.trim())) : items;
  return (
    <section>
      <header class="list-header">
        <h2>
          {title} {items.length > 0 && !isPartial && <span class="soft">{number(items.length)}</span>}
        </h2>
        {action}
      </header>
      {description !== undefined && <p class="soft">{description}</p>}
      {isLong && (
        <input
          type="search"
          class="input list-search"
          aria-label={searchLabel}
          placeholder={searchLabel}
          value={search}
          onInput={({ currentTarget }) => setSearch(currentTarget.value)}
        />
      )}
      <Failure message={list.problem} onRetry={list.reload} />
      {list.problem === null && (
        <div class="card rows">
          {list.value === null && <Skeleton lines={3} />}
          {list.value !== null && found.length === 0 && <p class="soft padded">{items.length === 0 ? empty : "Nothing found"}</p>}
          {found.map(children)}
          {footer}
        </div>
      )}
    </section>
  );
}
