import { Plus } from 'lucide-react';
import type { ReactElement } from 'react';
import { servicesOf, type Service } from '../../../../design/services/services.ts';
import { addPaletteItem } from '../../../platform/react/addition.ts';
import { useTexts } from '../../../platform/react/use-texts.ts';
import {
  useDocument,
  usePositionFreeIndex,
  useWorkspace,
} from '../../../platform/react/workspace.tsx';
import { Button } from '../../../ui/button.tsx';
import styles from '../inspector.module.css';
import { ElementLink } from '../parts.tsx';
import { texts } from './texts.ts';

/** All services of the design. Each opens in the inspector, and so does a new one. */
export function ServiceList(): ReactElement {
  const t = useTexts(texts);
  const workspace = useWorkspace();
  const readOnly = useDocument((state) => state.readOnly);
  const services = servicesOf(usePositionFreeIndex());
  const add = (): void => {
    const { selection } = workspace.session.getState();
    addPaletteItem(workspace, { make: 'service' }, {});
    const { selection: added, set } = workspace.session.getState();
    // The panel can cover the canvas, so the name is typed in the inspector.
    if (added !== selection)
      set({ renaming: null, inspecting: true, askedSetting: { part: 'service', name: 'name' } });
  };
  const placeOf = ({ hosts }: Service): string =>
    hosts.length > 1
      ? t('hosts.count', { count: hosts.length })
      : (hosts[0]?.name ?? t('external'));
  return (
    <div className={styles['group']}>
      {services.length === 0 && <p className={styles['empty']}>{t('about')}</p>}
      {services.map((each) => (
        <ElementLink key={each.id} id={each.id} note={placeOf(each)} />
      ))}
      <div>
        <Button size="s" icon={Plus} disabled={readOnly} onClick={add}>
          {t('add')}
        </Button>
      </div>
    </div>
  );
}
