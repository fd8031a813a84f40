import { spawnSync } from "node:child_process";
import { hash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, rename, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { convertToGguf } from "./convert.ts";

/** Build of llama.cpp, which is its version on conda-forge. */
export const LLAMA_VERSION = "9222";

const FOLDER = fileURLToPath(new URL("../../../node_modules/.cache/llama.cpp/", import.meta.url));
const PROGRAMS = join(FOLDER, LLAMA_VERSION);
export const LLAMA_SERVER = join(PROGRAMS, "bin/llama-server");

/** A model of 135 million parameters by Hugging Face, under the Apache License 2.0. */
const MODEL = "HuggingFaceTB/SmolLM2-135M-Instruct";
export const MODEL_FILE = join(FOLDER, "SmolLM2-135M-Instruct.gguf");
/** The checks depend on the model's answers, so they need exactly these files. */
const SHA256 = {
  "config.json": "8eb740e8bbe4cff95ea7b4588d17a2432deb16e8075bc5828ff7ba9be94d982a",
  "tokenizer.json": "9ca9acddb6525a194ec8ac7a87f24fbba7232a9a15ffa1af0c1224fcd888e47c",
  "model.safetensors": "5af571cbf074e6d21a03528d2330792e532ca608f24ac70a143f6b369968ab8c",
};

/** Installs llama.cpp and the model, unless they are there. @throws Error if one cannot be installed */
export async function installLlama(): Promise<void> {
  if (!existsSync(LLAMA_SERVER)) {
    console.log("Installing llama.cpp …");
    run("micromamba", ["create", "--yes", "--quiet", "--prefix", PROGRAMS, "--channel", "conda-forge", `llama.cpp=${LLAMA_VERSION}=cpu*`]);
  }
  if (existsSync(MODEL_FILE)) return;
  console.log(`Downloading ${MODEL} …`);
  const [config, tokenizer, weights] = await Promise.all([
    download("config.json"),
    download("tokenizer.json"),
    download("model.safetensors"),
  ]);
  const [converted, quantized] = [`${MODEL_FILE}.bf16`, `${MODEL_FILE}.part`];
  await mkdir(dirname(MODEL_FILE), { recursive: true });
  await writeFile(converted, convertToGguf(JSON.parse(config.toString()), JSON.parse(tokenizer.toString()), weights));
  run(join(PROGRAMS, "bin/llama-quantize"), [converted, quantized, "Q8_0"]);
  await rm(converted);
  await rename(quantized, MODEL_FILE);
}

async function download(name: keyof typeof SHA256): Promise<Buffer> {
  const response = await fetch(`https://huggingface.co/${MODEL}/resolve/main/${name}`);
  if (!response.ok) throw new Error(`Cannot download ${name}: HTTP ${response.status}.`);
  const content = Buffer.from(await response.arrayBuffer());
  if (hash("sha256", content) !== SHA256[name]) throw new Error(`${name} is not the expected file.`);
  return content;
}

function run(command: string, args: readonly string[]): void {
  const { status, error, stderr } = spawnSync(command, args, { encoding: "utf8" });
  if (status !== 0) throw new Error(error === undefined ? stderr.trim() : `Cannot run ${command}. Install it.`);
}
