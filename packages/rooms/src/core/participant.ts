export type { Participant } from "../generated/types.ts";

/** A person or program that uses rooms. */
export interface RoomUser {
  readonly id: string;
  /** Name shown to others. */
  readonly name?: string;
  /** Data of the application, such as claims. It is never sent. */
  readonly auth?: unknown;
}
