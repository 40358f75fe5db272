import { useViewportStore, ViewportPortal } from '@xyflow/react';
import { useMemo, type ReactElement } from 'react';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import type { Layout } from '../../../../design/layout/layout.ts';
import { noteMetrics } from '../../../../picture/drawn/note-text.ts';
import { textScale } from '../view/text-steps.ts';
import { NoteCard } from './note-card.tsx';
import styles from './notes.module.css';
import type { NotesAt } from './use-placed-notes.ts';

interface CanvasNotesProps {
  readonly scene: {
    readonly index: TopologyIndex;
    readonly layout: Layout;
    readonly notesAt: NotesAt;
  };
  readonly readOnly: boolean;
}

/** The notes, and the dotted lines to their owners. */
export function CanvasNotes({ scene, readOnly }: CanvasNotesProps): ReactElement {
  const { index, layout, notesAt } = scene;
  const scale = useViewportStore(({ transform }) => textScale(noteMetrics.size, transform[2]));
  const notes = useMemo(() => notesAt(scale), [notesAt, scale]);
  return (
    <ViewportPortal>
      {notes.length > 0 && (
        <svg className={styles['leaders']} width={1} height={1} aria-hidden>
          {notes.map(
            ({ id, leader }) =>
              leader[0] !== undefined && (
                <g key={id}>
                  <polyline points={leader.map(({ x, y }) => `${x},${y}`).join(' ')} />
                  <circle cx={leader[0].x} cy={leader[0].y} r={2.5} />
                </g>
              ),
          )}
        </svg>
      )}
      {notes.map((note) => (
        <NoteCard
          key={note.id}
          note={note}
          scale={scale}
          index={index}
          layout={layout}
          readOnly={readOnly}
        />
      ))}
    </ViewportPortal>
  );
}
