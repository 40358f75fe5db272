export interface Announcement {
  text: string;
  /** Interrupts the screen reader. Only for urgent messages. */
  urgent: boolean;
}

type Listener = (announcement: Announcement) => void;
const listeners = new Set<Listener>();

/** Announces a text to screen readers through the {@link LiveRegion} of the page. Shows nothing. */
export function announce(text: string, { urgent = false }: { urgent?: boolean } = {}): void {
  for (const listener of listeners) listener({ text, urgent });
}

/** Subscribes to every {@link announce}. Returns a function that unsubscribes. */
export function onAnnounce(listener: Listener): () => void {
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
  };
}
