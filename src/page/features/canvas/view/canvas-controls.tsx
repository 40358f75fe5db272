import { Grid2x2 } from 'lucide-react';
import { Button } from '../../../ui/button.tsx';
import { Panel, useViewportStore } from '@xyflow/react';
import { memo, type ReactElement } from 'react';
import type { Rect } from '../../../../design/layout/rect.ts';
import { useAction, type ActionId } from '../../../platform/react/actions.tsx';
import { useTexts } from '../../../platform/react/use-texts.ts';
import { IconButton } from '../../../ui/icon-button.tsx';
import { Toolbar } from '../../../ui/toolbar.tsx';
import styles from '../canvas.module.css';
import { texts } from '../texts.ts';

/**
 * The zoom controls and “Tidy up”, in the lower left corner of the canvas.
 * @param column the bounds of a single-column layout. The controls would cover it, so they appear
 * only after the user has panned or zoomed away from it.
 */
export const CanvasControls = memo(function CanvasControls({
  column,
}: {
  column: Rect | undefined;
}): ReactElement | null {
  const t = useTexts(texts);
  const zoom = useViewportStore((state) => Math.round(state.transform[2] * 100));
  const isInPlace = useViewportStore(({ width, height, transform: [x, y, scale] }) => {
    if (column === undefined) return false;
    const [left, top] = [column.x * scale + x, column.y * scale + y];
    const fills = left >= 0 && left + column.width * scale <= width && scale > 0.8;
    return fills && top < height && top + column.height * scale > 0;
  });
  const tidy = useAction('tidy-layout');
  return isInPlace ? null : (
    <Panel position="bottom-left" className={styles['corner'] ?? ''}>
      <div className={styles['controls']}>
        <Toolbar label={t('controls')}>
          <ActionButton id="zoom-out" />
          <span className={styles['zoom']} title={t('zoom', { percent: zoom })}>
            {zoom}%
          </span>
          <ActionButton id="zoom-in" />
          <ActionButton id="fit-view" />
        </Toolbar>
      </div>
      {tidy.enabled && column === undefined && (
        <Button icon={Grid2x2} onClick={tidy.run}>
          {tidy.label}
        </Button>
      )}
    </Panel>
  );
});

function ActionButton({ id }: { id: ActionId }): ReactElement | null {
  const action = useAction(id);
  if (action.icon === undefined) return null;
  return (
    <IconButton
      icon={action.icon}
      label={action.label}
      shortcut={action.shortcut}
      pressed={action.checked}
      disabled={!action.enabled}
      size="s"
      tooltipSide="top"
      onClick={action.run}
    />
  );
}
