// Appended to the gateway's spec by `awkward-spec.long.test.ts`.

enum Lang {
  c,
  `c++`,
  `c#`,
  `3d`,
  `日本`,
  `中国`,
  quoted: "a\"b\\",

  b,
}

enum Grade {
  low: 1,
  high: 2,
}

enum Species {
  cat,
  dog,
}

@discriminator("kind")
model Animal {
  kind: Species;
}

model Cat extends Animal {
  kind: Species.cat;
  type: int32;
  seq: string;
}

model Dog extends Animal {
  friend?: Animal;
  kind: Species.dog;
  type: int32;
  seq: string;
}

@discriminated
union Wrapped {
  text: string,
  old: Old,
}

union Tree {
  string,
  Tree[],
}

model Box<T> {
  value: T;
}

model Old {
  name: string;
}

/** The Java SDK has a class of this name. */
model Position {
  line: int32;
}

/** So has `java.lang`. */
model Process {
  @doc("Ends */ a comment, has \"\"\" and \\u, and ends with \\")
  class: string;

  self: string;
  from: string;
  func: string;
  default: string;
  constructor: string;
  hashCode: int32;
  isOpen: boolean;
  getName: string;
  xAxis: float64;
  URL: string;
  `2fa`: boolean;
  `@type`: string;
  __typename: string;
  größe: int32;

  @encodedName("application/json", "wire-name")
  renamed: string;

  langs: Lang[];
  level: Grade;
  dog: Dog;
  animals: Record<Animal>;
  wrapped: Wrapped;
  tree: Tree;
  box: Box<Box<int32[]>>;
  pair: [string, int32];
  either: string | int32;
  nothing: string | null;
  cleared?: Old | null;
  gaps: (int32 | null)[];
  anything: unknown;
  empty: {};
  raw: bytes;
  at: utcDateTime;
  parent?: Process;
  size?: int32 = 3;

  count?: int32;
}

model Filters {
  @query names?: string[];
}

@route("/api/v1/awkward")
@tag("Projects")
interface Awkward {
  /** Returns a value for `import`. */
  @get
  @publicAccess
  list(): Process | Problem;

  /** Takes every kind of parameter. */
  @put
  @route("/{select}/{options}")
  @publicAccess
  `import`(
    @path select: string,
    @path("options") caller: int32,
    ...Filters,
    @query(#{ name: "level-in", explode: true }) levels: Grade[],
    @query flags?: boolean[] = #[true],
    @query forward?: boolean,
    @body body: Process,
  ): Box<Position[]> | Problem;

  /** Returns one of two types. */
  @get
  @route("/either")
  @publicAccess
  either(): Position | Old | Problem;

  /** Has an optional parameter. */
  @get
  @route("/old")
  @publicAccess
  old(
    @query name?: string,
  ): Position | Problem;
}
