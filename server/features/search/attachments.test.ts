import { expect, test } from "vitest";
import type { SearchPage } from "../../../generated/gateway/types.ts";
import { pdfOf } from "../../files/documents/testing/documents.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { chatGptOf } from "../import-export/testing/conversations.ts";
import { TransferClient } from "../import-export/testing/transfer-client.ts";
import { zipOf } from "../skills/testing/skill-uploads.ts";

test("an imported attachment is found by its name and text, by those who see its session, until that is deleted", async () => {
  const gateway = await useGateway({ withTokens: true });
  const [ada, bob] = [new TransferClient(gateway), new TransferClient(gateway, "acme~bob")];
  const expectTotal = (client: TransferClient, query: string, total: number) =>
    expect.poll(() => client.call<SearchPage>("GET", `search?q=${query}&type=message`)).toMatchObject({ total, complete: true });
  const conversation = chatGptOf(
    ["user", "", { metadata: { attachments: [{ id: "file-A1", name: "order.pdf" }] } }],
    ["assistant", "Read."],
  );
  const archive = await zipOf({ "conversations.json": JSON.stringify([conversation]), "file-A1.pdf": pdfOf("Pumpernickel") });
  const session = `sessions/${(await ada.import(archive, { visibility: "private" })).report?.sessionIds[0]}`;
  await expectTotal(ada, "order.pdf", 1);
  await expectTotal(ada, "pumpernickel", 1);
  await expectTotal(bob, "pumpernickel", 0);
  await ada.call("PATCH", session, { visibility: "tenant" });
  await expectTotal(bob, "pumpernickel", 1);
  await ada.call("DELETE", session);
  await expectTotal(ada, "pumpernickel", 0);
});
