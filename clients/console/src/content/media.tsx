import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import type { Media } from "#sdk";
import { connection } from "../gateway/client.ts";
import { IMAGE_TYPE, loadMedia } from "../gateway/media.ts";
import { route } from "../page/router.ts";
import { saveFrom } from "../page/save-file.ts";
import { Button } from "../ui/button.tsx";
import { Icon } from "../ui/icon.tsx";
import { Link } from "../ui/link.tsx";
import { mediaSource } from "./media-source.ts";

/** An image, or the name of another file as a link to it. @param description text for those who cannot see the image */
export function MediaView({ media, description }: { media: Media; description: string }): JSX.Element {
  const { mimeType, name, path } = media;
  const title = name ?? path ?? (description || mimeType);
  const isImage = IMAGE_TYPE.test(mimeType);
  const [address, setAddress] = useState<string | null>(null);
  const loaded = useRef<Media | null>(null);
  const [hasFailed, setFailed] = useState(false);
  const load = async () => {
    try {
      const blob = await loadMedia(media);
      loaded.current = media;
      setFailed(false);
      const created = URL.createObjectURL(blob);
      setAddress(created);
      return created;
    } catch {
      setFailed(true);
      return null;
    }
  };
  const source = mediaSource(media);
  const isOnline = connection.value === "open";
  useEffect(() => {
    // An image that could not be loaded is there when the connection is back.
    if (isImage && source === "gateway" && loaded.current !== media && (isOnline || media.data !== undefined)) void load();
  }, [media, isOnline]);
  useEffect(() => () => URL.revokeObjectURL(address ?? ""), [address]);
  if (isImage && address !== null) return <img class="image" src={address} alt={description || title} />;
  const content = (
    <>
      <Icon name="file" />
      {hasFailed ? `${title} is not available` : title}
    </>
  );
  const { value } = route;
  if (source === "workspace" && path !== undefined && "sessionId" in value) {
    return (
      <Link to={{ page: "file", sessionId: value.sessionId, path }} class="file-chip">
        {content}
      </Link>
    );
  }
  if (source === "web" && media.url !== undefined) {
    return (
      <a href={media.url} class="file-chip" target="_blank" rel="noreferrer">
        {content}
      </a>
    );
  }
  const save = async () => {
    const saved = address ?? (await load());
    if (saved !== null) saveFrom(saved, title);
  };
  return (
    <Button variant="plain" class="file-chip" onClick={() => void save()} disabled={source === null}>
      {content}
    </Button>
  );
}
