import type { ReactElement } from 'react';
import { captionMessage } from '../../../../design/layout/dependency-captions.ts';
import { kindIcons } from '../../../platform/react/kind-icon.tsx';
import {
  topologyIndex,
  useSession,
  useText,
  useWorkspace,
} from '../../../platform/react/workspace.tsx';
import { cx } from '../../../ui/cx.ts';
import { simulateClick } from '../interaction/simulate.ts';
import type { CaptionData } from '../scene/node-types.ts';
import styles from './shapes.module.css';

/** The storage and the only line of a location or host. */
export function DependencyCaptions({
  captions,
}: {
  captions: readonly CaptionData[];
}): ReactElement[] {
  return captions.map((caption) => <Caption key={caption.id} {...caption} />);
}

/**
 * A click opens the storage in the inspector, or fails it in a simulation. The click on a line goes to
 * its zone. Keyboard users find the storage with “Find anything”, and under “Inside” of its zone.
 */
function Caption(caption: CaptionData): ReactElement {
  const { kind, id, name, isDown } = caption;
  const { say } = useText();
  const { document, session } = useWorkspace();
  const isSelected = useSession(({ selection }) => kind === 'storage' && selection.has(id));
  const text = say(captionMessage(caption));
  if (kind === 'line')
    return (
      <span className={styles['caption']} title={text}>
        <span>{text}</span>
      </span>
    );
  return (
    <button
      type="button"
      aria-hidden
      tabIndex={-1}
      className={cx(styles['caption'], 'nodrag')}
      title={text}
      data-storage={id}
      data-down={isDown || undefined}
      data-selected={isSelected || undefined}
      onDoubleClick={(event) => event.stopPropagation()}
      onClick={(event) => {
        event.stopPropagation();
        const { mode, simulate, select, set } = session.getState();
        const index = topologyIndex(document.getState().topology);
        if (mode.kind === 'simulate')
          return simulate((now) => simulateClick(index, now, id) ?? now);
        select([id]);
        set({ inspecting: true });
      }}
    >
      <kindIcons.storage size="1.1em" aria-hidden />
      <span>{name}</span>
    </button>
  );
}
