import { encodeGguf, type GgufValue, type Tensor } from "./gguf.ts";

/* Converts SmolLM2 from the files that its authors publish to GGUF. The converter of llama.cpp would need Python and PyTorch. */

/** The fields of `config.json` that llama.cpp needs. */
export interface ModelConfig {
  readonly max_position_embeddings: number;
  readonly hidden_size: number;
  readonly intermediate_size: number;
  readonly num_hidden_layers: number;
  readonly num_attention_heads: number;
  readonly num_key_value_heads: number;
  readonly rms_norm_eps: number;
  readonly rope_theta: number;
  readonly bos_token_id: number;
  readonly eos_token_id: number;
}

/** The fields of `tokenizer.json` that llama.cpp needs. */
export interface Tokenizer {
  readonly added_tokens: readonly { readonly id: number }[];
  readonly model: { readonly vocab: Readonly<Record<string, number>>; readonly merges: readonly string[] };
}

type SafetensorsHeader = Record<string, { readonly shape: number[]; readonly data_offsets: [number, number] }>;

/** Parts of the names of tensors, and what llama.cpp calls them. */
const TENSOR_NAMES = {
  "model.embed_tokens": "token_embd",
  "model.norm": "output_norm",
  "model.layers": "blk",
  input_layernorm: "attn_norm",
  post_attention_layernorm: "ffn_norm",
  "self_attn.q_proj": "attn_q",
  "self_attn.k_proj": "attn_k",
  "self_attn.v_proj": "attn_v",
  "self_attn.o_proj": "attn_output",
  "mlp.gate_proj": "ffn_gate",
  "mlp.up_proj": "ffn_up",
  "mlp.down_proj": "ffn_down",
};
const TOKEN_TYPES = { normal: 1, control: 3 } as const;

/** @param weights a safetensors file whose tensors are all BF16 */
export function convertToGguf(config: ModelConfig, tokenizer: Tokenizer, weights: Buffer): Buffer[] {
  const dataStart = 8 + Number(weights.readBigUInt64LE());
  const { __metadata__, ...header } = JSON.parse(weights.toString("utf8", 8, dataStart)) as SafetensorsHeader;
  const tensors = Object.entries(header).map(
    ([
      source,
      {
        shape,
        data_offsets: [from, to],
      },
    ]): Tensor => {
      const name = Object.entries(TENSOR_NAMES).reduce((result, [part, replacement]) => result.replace(part, replacement), source);
      const data = weights.subarray(dataStart + from, dataStart + to);
      if (shape.length === 1) return { name, shape, type: "F32", data: toFloat32(data) };
      const isRotated = /attn_[qk]\./.test(name);
      return { name, shape, type: "BF16", data: isRotated ? interleaveHalves(data, config) : data };
    },
  );
  return encodeGguf(metadataOf(config, tokenizer), tensors);
}

function metadataOf(config: ModelConfig, { added_tokens, model }: Tokenizer): Record<string, GgufValue> {
  const tokens = Object.entries(model.vocab).toSorted(([, a], [, b]) => a - b);
  const controls = new Set(added_tokens.map(({ id }) => id));
  return {
    "general.architecture": { string: "llama" },
    "llama.context_length": { uint32: config.max_position_embeddings },
    "llama.embedding_length": { uint32: config.hidden_size },
    "llama.feed_forward_length": { uint32: config.intermediate_size },
    "llama.block_count": { uint32: config.num_hidden_layers },
    "llama.attention.head_count": { uint32: config.num_attention_heads },
    "llama.attention.head_count_kv": { uint32: config.num_key_value_heads },
    "llama.attention.layer_norm_rms_epsilon": { float32: config.rms_norm_eps },
    "llama.rope.freq_base": { float32: config.rope_theta },
    "tokenizer.ggml.model": { string: "gpt2" },
    "tokenizer.ggml.pre": { string: "smollm" },
    "tokenizer.ggml.tokens": { strings: tokens.map(([token]) => token) },
    "tokenizer.ggml.token_type": { int32s: tokens.map(([, id]) => TOKEN_TYPES[controls.has(id) ? "control" : "normal"]) },
    "tokenizer.ggml.merges": { strings: model.merges },
    "tokenizer.ggml.bos_token_id": { uint32: config.bos_token_id },
    "tokenizer.ggml.eos_token_id": { uint32: config.eos_token_id },
  };
}

/** BF16 is the upper half of F32. */
function toFloat32(data: Buffer): Buffer {
  return Buffer.from(Uint32Array.from({ length: data.length / 2 }, (_, index) => data.readUInt16LE(2 * index) << 16).buffer);
}

/** Rotary embeddings pair the two halves of each head's rows in the published weights, but neighbouring rows in llama.cpp. */
function interleaveHalves(data: Buffer, { hidden_size, num_attention_heads }: ModelConfig): Buffer {
  const rowBytes = 2 * hidden_size;
  const headRows = hidden_size / num_attention_heads;
  const rows = Array.from({ length: data.length / rowBytes }, (_, row) => {
    const inHead = row % headRows;
    const source = row - inHead + (inHead % 2) * (headRows / 2) + Math.floor(inHead / 2);
    return data.subarray(source * rowBytes, (source + 1) * rowBytes);
  });
  return Buffer.concat(rows);
}
