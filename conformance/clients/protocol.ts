export type Json = { readonly [key: string]: unknown };

/** An error reported by a driver. */
export interface DriverError extends Json {
  readonly class: string;
  readonly message: string;
}

/** A command to a driver. */
export interface Command extends Json {
  readonly id: number;
  readonly do: string;
}

/** Result of a command. */
export type Outcome = { readonly result: unknown } | { readonly error: DriverError };

/** An item that the SDK delivered to its user. */
export interface DeliveredItem {
  readonly heard: string;
  readonly via: string;
  readonly item: Json;
}

/** The state of the client has changed. */
export interface StateReport extends Json {
  readonly state: string;
}

/** First line written by a driver. */
export interface Ready {
  readonly ready: {
    readonly sdk: string;
    readonly via: readonly string[];
    /** Commands of scenarios and actions of the table that the SDK has. By default, all except `follow_session`. */
    readonly actions?: readonly string[] | "all";
    /** Whether the driver can play another scenario after `close`. */
    readonly reusable?: boolean;
  };
}

/** A line written by a driver. */
export type Report = Ready | DeliveredItem | StateReport | ({ readonly id: number } & Outcome);
