/** Whether an `Accept` header names a media type, and prefers it to JSON: by a higher `q`, or by its place if both have the same. */
export function prefersToJson(accept: string, mediaType: string): boolean {
  const ranges = accept.toLowerCase().split(",");
  const [wanted, json] = [mediaType, "application/json"].map((type) => {
    const index = ranges.findIndex((range) => range.split(";")[0]?.trim() === type);
    return { index, quality: index < 0 ? 0 : Number(/;\s*q=([\d.]+)/.exec(ranges[index] ?? "")?.[1] ?? 1) };
  }) as [MediaRange, MediaRange];
  return wanted.quality > json.quality || (wanted.quality > 0 && wanted.quality === json.quality && wanted.index < json.index);
}

interface MediaRange {
  index: number;
  quality: number;
}
