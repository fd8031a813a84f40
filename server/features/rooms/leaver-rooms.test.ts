import { expect, test } from "vitest";
import { startWithLeaver, WAIT, WAYS } from "../../repositories/testing/test-leavers.ts";

test.each(WAYS)("a member who is removed by %s does not regain private rooms by joining again", async (way) => {
  const { ada, bob, holdings, remove } = await startWithLeaver({});
  await ada("POST", "rooms", { id: "invited", name: "Invited", visibility: "private", members: ["bob", "cy"] });
  await bob("POST", "rooms", { id: "own", name: "Own", visibility: "private" });
  for (const id of ["closed-by-ada", "closed-by-bob"]) await bob("POST", "rooms", { id, name: "Public" });
  expect(await holdings()).toEqual(["privateRoom invited", "privateRoom own"]);
  await remove(way);
  const rooms = () => Promise.all(["invited", "own", "closed-by-ada", "closed-by-bob"].map((id) => ada("GET", `rooms/${id}`)));
  const excluded = { createdBy: "bob", excludesCreator: true };
  await expect.poll(rooms, WAIT).toMatchObject([{ members: ["cy"] }, excluded, excluded, excluded]);

  if (way === "this version") await ada("PATCH", "members/bob", { role: "member" });
  else await ada("POST", "members", { userId: "bob", role: "member" });
  await ada("PATCH", "rooms/closed-by-ada", { visibility: "private" });
  await bob("PATCH", "rooms/closed-by-bob", { visibility: "private" });
  const visible = async () => (await bob("GET", "rooms")).items.map(({ id }: { id: string }) => id).sort();
  expect(await visible()).toEqual(["closed-by-bob"]);
  await ada("PUT", "rooms/own/members/bob");
  expect(await visible()).toEqual(["closed-by-bob", "own"]);
});
