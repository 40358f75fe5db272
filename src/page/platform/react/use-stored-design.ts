import { useEffect, useState } from 'react';
import type { Topology } from '../../../design/model/topology.ts';
import { readStoredDesign, type StoredDesign } from '../storage/stored-design.ts';
import { useText } from './workspace.tsx';

/** The result of reading a stored design. Both fields are null while it loads. */
export interface StoredReading {
  readonly topology: Topology | null;
  /** Why the design cannot be read. */
  readonly error: string | null;
}

const unread: StoredReading = { topology: null, error: null };

/** Reads a stored design or version. */
export function useStoredDesign(
  design: Pick<StoredDesign, 'text' | 'name'> | undefined,
): StoredReading {
  const { say } = useText();
  const [read, setRead] = useState<StoredReading & { readonly text?: string }>(unread);
  const { text, name = '' } = design ?? {};
  useEffect(() => {
    let isWanted = text !== undefined;
    if (text !== undefined) {
      void readStoredDesign({ text, name }).then((result) => {
        if (!isWanted) return;
        setRead({
          text,
          topology: result.ok ? result.topology : null,
          error: result.ok ? null : say(result.message),
        });
      });
    }
    return () => {
      isWanted = false;
    };
  }, [text, name, say]);
  return text !== undefined && read.text === text ? read : unread;
}
