import { ViewportPortal } from '@xyflow/react';
import type { ReactElement, ReactNode } from 'react';
import type { FailureDomainKind } from '../../../../design/model/topology.ts';
import { useSession } from '../../../platform/react/workspace.tsx';
import { cx } from '../../../ui/cx.ts';
import styles from './shapes.module.css';

interface AboveLinksProps {
  readonly id: string;
  readonly kind: FailureDomainKind;
  /** Position and width of the domain on the canvas. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  /** Like that of the shape: see `useShapeState`. */
  readonly state: Record<`data-${string}`, string | undefined>;
  /** The header of the domain again. Only its text is visible. */
  readonly children: ReactNode;
}

/**
 * The name of a failure domain, drawn above the links that cross the domain. Hidden from screen
 * readers, because the shape itself has the name.
 */
export function DomainName(props: AboveLinksProps): ReactElement | null {
  const { id, kind, x, y, width, state, children } = props;
  const renaming = useSession((session) => session.renaming === id);
  return renaming ? null : (
    <ViewportPortal>
      <div
        {...state}
        aria-hidden
        className={cx(styles['domain'], styles['above'])}
        data-kind={kind}
        style={{ transform: `translate(${x}px, ${y}px)`, width }}
      >
        {children}
      </div>
    </ViewportPortal>
  );
}
