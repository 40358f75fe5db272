import { useId, useState, type ReactElement, type ReactNode } from 'react';
import { SheetHandle, type SheetHandleProps } from './sheet-handle.tsx';
import { sheetShares, type SheetStop } from './sheet-stops.ts';
import styles from './sheet.module.css';
import { useSheetFocus } from './use-sheet-focus.ts';

export interface SheetProps extends Pick<SheetHandleProps, 'label' | 'orientation'> {
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/**
 * A resizable panel for small screens that snaps to the `SheetStop` sizes. It must share a flex
 * container with the main content.
 */
export function Sheet({ label, orientation, onClose, children }: SheetProps): ReactElement {
  const id = useId();
  const [stop, setStop] = useState<SheetStop>('half');
  const [drawnTo, setDrawnTo] = useState<number | null>(null);
  const share = drawnTo ?? sheetShares[stop];
  return (
    <>
      <SheetHandle
        label={label}
        controls={id}
        orientation={orientation}
        stop={stop}
        onStopChange={(next) => (next === null ? onClose() : setStop(next))}
        onDrag={setDrawnTo}
      />
      <div
        ref={useSheetFocus(true)}
        id={id}
        tabIndex={-1}
        className={styles['sheet']}
        data-dragging={drawnTo !== null || undefined}
        style={{ flexBasis: `calc(${100 * share}% - 16px)` }}
      >
        {children}
      </div>
    </>
  );
}
