import { randomUUID } from "node:crypto";
import type { Layout } from "../../server/core/storage/data-folder/layout.ts";
import { CONVERSATION_TYPES, createSession } from "../../server/core/storage/projections/session-database.ts";
import { DatabasePool } from "../../server/core/storage/sqlite/database-pool.ts";
import { MIGRATIONS } from "../../server/features/migrations.ts";
import { seededRandom } from "../../server/test/fixtures/seeded-random.ts";
import { sampleToolCalls } from "./sample-tool-calls.ts";

/** The most frequent words, in their order. */
const COMMON = "the of and to a in is that for it with this file error test function request deploy server value".split(" ");
const SYLLABLES = "ba con de ex fi ga hu in jo ka le ment no or pre qui re st tion un ve wa xy yo za".split(" ");
const CHINESE = "数据 搜索 文件 服务器 错误 测试 请求 用户 配置 部署".split(" ");
const USAGE = { inputTokens: 0, outputTokens: 0 };
const WORDS = 100_000;
const YEAR_MS = 365 * 24 * 60 * 60 * 1000;
const START_TIME = Date.UTC(2025, 0);

/** Queries for the texts: common and rare words, prefixes, inner parts, code, Chinese, a phrase, and filters. */
export const QUERIES: readonly string[] = [
  "q=the",
  "q=a",
  "q=th",
  "q=depl",
  "q=ploy",
  `q=${wordAt(5000)}`,
  "q=error+in+the+test+fi",
  `q=the+${wordAt(20_000)}`,
  "q=%22server+error%22",
  "q=readFile",
  "q=服务器",
  "q=数",
  "q=the&userId=user7",
  "q=error&from=2025-02-01T00:00:00.000Z&to=2025-03-01T00:00:00.000Z",
];

/** Writes sessions whose messages have 55 words on average, with the frequencies of Zipf's law, some code, and 4 % Chinese. */
export function writeConversations(layout: Layout, tenantId: string, sessions: number, messages: number): void {
  const random = seededRandom(21);
  const word = () => wordAt(Math.floor(WORDS ** (random(1_000_000) / 1_000_000)) - 1);
  const token = () => (random(30) === 0 ? `${word()}.read${word().replace(/^./, (letter) => letter.toUpperCase())}()` : word());
  const textOf = () => {
    const length = 10 + random(90);
    return random(25) === 0
      ? Array.from({ length }, () => CHINESE[random(CHINESE.length)]).join("")
      : Array.from({ length }, token).join(" ");
  };
  const toolCalls = sampleToolCalls(random, word);
  const turnOf = (userId: string, turnId: string) =>
    [{ type: "turn_started", text: textOf(), userId }, ...toolCalls(), { type: "turn_complete", finalText: textOf(), usage: USAGE }].map(
      (event) => ({ ...event, turnId }),
    );
  const pool = new DatabasePool({ layout, migrations: MIGRATIONS, capacity: 4, readonly: false });
  for (let session = 0; session < sessions; session++) {
    const [sessionId, epoch, userId] = [randomUUID(), randomUUID(), `user${random(50)}`];
    const time = START_TIME + Math.floor((YEAR_MS * session) / sessions);
    const events = Array.from({ length: messages / 2 }, () => turnOf(userId, randomUUID())).flat();
    const sql = `INSERT INTO sessions (id, name, agent_type, metadata, created_by, created_at, updated_at, epoch, last_seq)
      VALUES (?, ?, 'echo', '{}', ?, ?, ?, ?, ?)`;
    pool
      .get({ kind: "registry", tenantId })
      .statement(sql)
      .run(sessionId, `${word()} ${word()} ${word()}`, userId, time, time, epoch, events.length);
    const log = pool.get({ kind: "session", sessionId });
    log.transaction(() => {
      createSession(log, sessionId, tenantId, epoch);
      log.statement("UPDATE session SET last_seq = ?").run(events.length);
      for (const [at, event] of events.entries()) {
        const seq = at + 1;
        log
          .statement("INSERT INTO stored_events (seq, type, json) VALUES (?, ?, ?)")
          .run(seq, event.type, JSON.stringify({ ...event, sessionId, seq, ts: time + seq }));
        if (CONVERSATION_TYPES.has(event.type)) log.statement("INSERT INTO said VALUES (?)").run(seq);
      }
    });
  }
  pool.close();
}

function wordAt(rank: number): string {
  const digits = [...rank.toString(SYLLABLES.length)].reverse();
  return COMMON[rank] ?? digits.map((digit) => SYLLABLES[Number.parseInt(digit, SYLLABLES.length)]).join("");
}
