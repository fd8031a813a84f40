import { downloadZip } from "client-zip";
import { isAgentLog } from "#sdk/view/agent-logs";

/** Packs the logs of Claude Code and Codex among the files of a folder, and nothing else. Returns null if there are none. */
export async function logArchive(files: readonly File[]): Promise<File | null> {
  const logs = files.filter(({ name }) => isAgentLog(name));
  const folder = logs[0]?.webkitRelativePath.split("/", 1)[0];
  if (folder === undefined) return null;
  return new File([await downloadZip(compressed(logs)).blob()], `${folder.replace(/^\./, "")}.zip`);
}

function* compressed(logs: readonly File[]): Generator<{ name: string; input: ReadableStream<Uint8Array> }> {
  for (const log of logs) {
    const [name, input] = [log.webkitRelativePath, log.stream()];
    yield name.endsWith(".jsonl") ? { name: `${name}.gz`, input: input.pipeThrough(new CompressionStream("gzip")) } : { name, input };
  }
}
