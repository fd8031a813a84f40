using TypeSpec.Reflection;

namespace Protocol;

/** The states of long-running work. Each value of the property belongs to exactly one list. */
model WorkStates {
  /** Property of the response that has the state. */
  property: string;

  /** States in which the work continues by itself. */
  running: string[];

  /** States in which it waits for a person. */
  needsPerson?: string[];

  /** States in which it has ended. */
  final: string[];
}

/** Marks an operation that reads long-running work. Clients repeat it until the work has ended or waits for a person. */
extern dec longRunning(target: Operation, states: valueof WorkStates);
