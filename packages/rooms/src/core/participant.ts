/** A person in a room. */
export interface Participant {
  readonly userId: string;
  readonly name?: string;
}
