import type { JSX } from "preact";
import { encode } from "uqr";

/** A QR code. It is dark on light in both themes, as scanners expect. */
export function QrCode({ content, label }: { content: string; label: string }): JSX.Element {
  const { data, size } = encode(content, { border: 2 });
  const path = data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : ""))).join("");
  return (
    <svg width="200" height="200" viewBox={`0 0 ${size} ${size}`} role="img" aria-label={label}>
      <rect width={size} height={size} rx="1" fill="#ffffff" />
      <path d={path} fill="#000000" />
    </svg>
  );
}
