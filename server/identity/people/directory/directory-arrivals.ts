import type { Admission, Arrival } from "../../provider/protocol.ts";
import { markUnverified } from "../members/member-store.ts";
import type { Directories } from "./directories.ts";
import type { Directory, DirectoryMembers } from "./directory-members.ts";
import type { DirectoryUser } from "./directory-store.ts";

/** Applies what a directory knows about people who sign in at its provider. */
export class DirectoryArrivals {
  readonly #directories: Directories;
  readonly #members: DirectoryMembers;

  constructor(directories: Directories, members: DirectoryMembers) {
    this.#directories = directories;
    this.#members = members;
  }

  /** Decides about a person before their account is found. */
  async admit(arrival: Arrival): Promise<Admission> {
    const directory = await this.#directories.find(arrival.provider);
    const user = directory === null ? undefined : await findUser(directory, arrival);
    if (user?.isActive === false) return { rejection: "DEACTIVATED", userId: null };
    if (user?.isPending !== true) return { rejection: null, userId: null };
    // Otherwise people who can edit their address at the provider could take the place and the groups of a colleague.
    if (arrival.isVerified === false && user.externalId !== arrival.sub) return { rejection: "ADDRESS_UNVERIFIED", userId: null };
    return { rejection: null, userId: user.userId };
  }

  /** Notes the groups of a person who has signed in, and gives them their role. Returns false if the directory has deactivated them. */
  async enter(arrival: Arrival, userId: string, groups: readonly string[]): Promise<boolean> {
    const found = await this.#directories.find(arrival.provider);
    if (found === null) return false;
    return this.#directories.change(found, async (directory) => {
      const { store } = directory;
      const user = preferActive(await store.findUsers("userId", userId)) ?? (await findUser(directory, arrival));
      if (user?.isActive === false) return false;
      if (user?.isPending) await this.#claim(directory, user, userId, arrival);
      const person = { userId, hasGroupRole: false, ...(await store.person(userId)), claimedGroups: groups };
      await store.transact([store.putPerson(person)]);
      const role = (await this.#members.groupRoles(directory))(person);
      if (role !== null && !(await this.#members.wasMember(directory, userId))) {
        await this.#members.join(directory, userId, arrival.email, role, arrival.isVerified === false ? [markUnverified(userId)] : []);
      }
      await this.#members.assignRoles(directory, userId);
      return true;
    });
  }

  /** Gives the member that was made for a user to the person who has signed in. If they had an account, it replaces that member. */
  async #claim(directory: Directory, user: DirectoryUser, userId: string, { email, isVerified }: Arrival): Promise<void> {
    const { store } = directory;
    const claiming = store.putUser({ ...user, userId, isPending: false });
    if (user.userId === userId) return store.transact([claiming]);
    const [waiting, person] = [await this.#members.current(directory, user.userId), await store.person(user.userId)];
    if (waiting !== undefined && (await this.#members.current(directory, userId)) === undefined) {
      const noting = store.putPerson({ userId, claimedGroups: [], hasGroupRole: person?.hasGroupRole ?? false });
      const marking = isVerified === false && email !== user.email ? [markUnverified(userId)] : [];
      await this.#members.join(directory, userId, email, waiting.role, [noting, ...marking]);
    }
    await this.#members.leave(directory, user.userId, [claiming, store.deletePerson(user.userId)], userId);
  }
}

/** Finds the user of SCIM who signs in: by the subject, the address, or the user name. */
async function findUser({ store }: Directory, { sub, email }: Arrival): Promise<DirectoryUser | undefined> {
  return (
    preferActive(await store.findUsers("externalId", sub)) ??
    preferActive([...(await store.findUsers("email", email)), ...(await store.findUsers("name", email))])
  );
}

/** A company may give the address of somebody who has left to a new user. */
function preferActive(users: readonly DirectoryUser[]): DirectoryUser | undefined {
  return users.find(({ isActive }) => isActive) ?? users[0];
}
