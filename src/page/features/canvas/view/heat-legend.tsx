import { Panel, useStore } from '@xyflow/react';
import { X } from 'lucide-react';
import type { ReactElement } from 'react';
import { useSession } from '../../../platform/react/workspace.tsx';
import { useTexts } from '../../../platform/react/use-texts.ts';
import { IconButton } from '../../../ui/icon-button.tsx';
import { testIds } from '../../../ui/test-ids.ts';
import { heatLevels, heatSteps } from '../scene/heat.ts';
import styles from './heat.module.css';
import { texts } from '../texts.ts';

/** Canvas width in CSS pixels from which the legend fits between zoom controls and minimap. */
const roomBelow = 870;

/** Legend of the heat map, with a button to turn it off. */
export function HeatLegend(): ReactElement | null {
  const t = useTexts(texts);
  const on = useSession((state) => state.mode.kind === 'heat');
  const leave = useSession((state) => state.leave);
  const below = useStore((state) => state.width >= roomBelow);
  if (!on) return null;
  return (
    <Panel position={below ? 'bottom-center' : 'top-left'}>
      <section
        className={styles['legend']}
        data-small={!below || undefined}
        aria-label={t('heat.title')}
        data-testid={testIds.heatLegend}
      >
        <strong>{t('heat.title')}</strong>
        <ul className={styles['scale']}>
          {heatLevels.map((level) => (
            <li key={level} data-heat={level}>
              {level === 'none'
                ? t('heat.none')
                : level === 'least'
                  ? t('heat.below', { percent: heatSteps.low * 100 })
                  : t('heat.from', { percent: heatSteps[level] * 100 })}
            </li>
          ))}
        </ul>
        <IconButton icon={X} size="s" label={t('heat.off')} onClick={() => leave('heat')} />
      </section>
    </Panel>
  );
}
