/** Mistakes that the simulation must find, with what each does. */
export const FLAWS = {
  "no fence": "an append does not check that its gateway is a member",
  "blind accusation": "an accusation does not name the last heartbeat, and succeeds after a newer one",
  "hold from the answer": "agents may work from the time at which a heartbeat was answered, not sent",
  "no guard": "a frozen gateway's agents keep working",
  "no steadiness": "time in which the database was away counts as silence of the others",
  "read before the claim": "the next owner reads the log before it has the claim",
  "release without serial": "a release that arrives late removes a newer claim",
  "new number for a repetition": "an append whose answer was lost is sent again with the next number",
  "host without a permit": "the agents in the host of a gateway that was killed keep working",
  "heir without claims": "a gateway continues the agents of its predecessor, whether or not it has inherited their sessions",
  "inheritance of any claim": "a gateway inherits the sessions of its predecessor's agents, also those that have another owner by now",
  "snapshot before the lock": "a transaction checks a balance that it has read before it had the lock of the tenant",
  "locks in any order": "a commit locks its tenants in the order of its transactions",
  "no stored result": "a commit whose answer was lost runs again",
  "only the last serial": "a commit that arrives after the next one of its gateway runs again",
  "news past a gap": "a gateway skips a missing row of the log of changes, whose transaction is still open",
} as const;

export type Flaw = keyof typeof FLAWS;
