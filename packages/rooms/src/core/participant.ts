/** A person in a room. */
export interface Participant {
  readonly userId: string;
  readonly name?: string;
}

/** A person or program that uses rooms. */
export interface RoomUser {
  readonly id: string;
  /** Name shown to others. */
  readonly name?: string;
  /** Data of the application, such as claims. It is never sent. */
  readonly auth?: unknown;
}
