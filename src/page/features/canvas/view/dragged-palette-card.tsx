import { StickyNote } from 'lucide-react';
import { useViewportStore } from '@xyflow/react';
import { useLayoutEffect, useRef, type ReactElement } from 'react';
import { createPortal } from 'react-dom';
import { roleNames } from '../../../../picture/words.ts';
import { kindFamilyOf, kindIcons } from '../../../platform/react/kind-icon.tsx';
import { useText } from '../../../platform/react/workspace.tsx';
import { testIds } from '../../../ui/test-ids.ts';
import { useCanvasUiStore } from '../canvas-ui.ts';
import type { HeldCard } from '../interaction/dragged-card-of.ts';
import styles from './shapes.module.css';
import { iconZoom } from './text-steps.ts';

export const heldNoteSize = { width: 96, height: 44 };

/** The card that is dragged out of the palette, as large as it will be on the canvas. */
export function DraggedPaletteCard({ card }: { card: HeldCard | 'note' }): ReactElement {
  const ui = useCanvasUiStore();
  const zoom = useViewportStore(({ transform }) => Math.max(transform[2], iconZoom));
  const hand = useRef<HTMLDivElement>(null);
  // Set the position directly: rendering on each pointer move would be slow.
  useLayoutEffect(() => {
    const follow = (): void => {
      const { x, y } = ui.getState().pointer;
      const move = `translate(${x}px, ${y}px) translate(-50%, -50%) scale(${zoom})`;
      hand.current?.style.setProperty('transform', move);
    };
    follow();
    return ui.subscribe(follow);
  }, [ui, zoom]);
  const { width, height } = card === 'note' ? heldNoteSize : card;
  return createPortal(
    <div
      ref={hand}
      aria-hidden
      className={styles['hand']}
      style={{ width, height }}
      data-testid={testIds.cardInHand}
    >
      {card === 'note' ? (
        <div className={styles['heldNote']}>
          <StickyNote size={17} />
        </div>
      ) : (
        <DraggedCardBody card={card} />
      )}
    </div>,
    document.body,
  );
}

function DraggedCardBody({ card: { kind, name, parts } }: { card: HeldCard }): ReactElement {
  const { pick } = useText();
  const family = kindFamilyOf(kind);
  const head = <IconAndName kind={kind} name={name} />;
  if (family === 'endpoint') {
    return (
      <div className={styles['endpoint']} data-family={family}>
        {head}
      </div>
    );
  }
  if (family === 'place') {
    return (
      <div className={styles['domain']}>
        <div className={styles['domainHead']}>{head}</div>
      </div>
    );
  }
  return (
    <div className={styles['host']} data-family={family} data-shared={kind !== 'host' || undefined}>
      <div className={styles['hostHead']}>{head}</div>
      {parts.map((part) => (
        <div key={part.id} className={styles['component']} data-family={kindFamilyOf(part.kind)}>
          <IconAndName kind={part.kind} name={pick(roleNames[part.kind])} />
        </div>
      ))}
    </div>
  );
}

function IconAndName({ kind, name }: Pick<HeldCard, 'kind' | 'name'>): ReactElement {
  const Icon = kindIcons[kind];
  return (
    <>
      <Icon size={17} className={styles['icon'] ?? ''} aria-hidden />
      <span className={styles['name']}>{name}</span>
    </>
  );
}
