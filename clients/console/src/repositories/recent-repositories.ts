import type { RepositoryReference } from "#sdk";

const KEY = "console.repositories";
/** Number of repositories that are remembered in this browser. */
const REMEMBERED = 5;

type Repository = Pick<RepositoryReference, "owner" | "name">;

/** Returns the repositories that were chosen last, the latest first. */
export function recentRepositories(): readonly Repository[] {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(KEY) ?? "[]");
    return Array.isArray(stored) ? stored.filter(isRepository) : [];
  } catch {
    return [];
  }
}

/** Remembers a repository that was chosen. */
export function rememberRepository({ owner, name }: Repository): void {
  const others = recentRepositories().filter((known) => !isSame(known, { owner, name }));
  try {
    localStorage.setItem(KEY, JSON.stringify([{ owner, name }, ...others].slice(0, REMEMBERED)));
  } catch {
    // Without storage the list has the order of GitHub.
  }
}

/** Puts the repositories that were chosen last before all others. Pure. */
export function recentFirst<Item extends Repository>(items: readonly Item[], recent: readonly Repository[]): readonly Item[] {
  const placeOf = (item: Item) => {
    const place = recent.findIndex((known) => isSame(known, item));
    return place === -1 ? recent.length : place;
  };
  return items.toSorted((left, right) => placeOf(left) - placeOf(right));
}

function isSame(left: Repository, right: Repository): boolean {
  return left.owner === right.owner && left.name === right.name;
}

function isRepository(value: unknown): value is Repository {
  const { owner, name } = Object(value) as Partial<Repository>;
  return typeof owner === "string" && typeof name === "string";
}
