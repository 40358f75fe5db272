import { Plus, Trash2 } from 'lucide-react';
import type { ReactElement } from 'react';
import type { ExternalLoadBalancer } from '../../../design/model/topology.ts';
import type { WriteResult } from '../../platform/react/draft.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { useCommon, type ControlProps } from './controls.tsx';
import { DomainProperty } from './domain-property.tsx';
import { TextProperty } from './fields.tsx';
import styles from './inspector.module.css';
import { ProblemTexts } from './parts.tsx';
import { texts } from './texts.ts';

type Device = ExternalLoadBalancer['devices'][number];

/** One row for each device of an external load balancer. */
export function Devices(props: ControlProps): ReactElement {
  const t = useTexts(texts);
  const { label, findings = [] } = useCommon(props);
  const [element] = props.subject.elements as readonly ExternalLoadBalancer[];
  const devices = element?.devices ?? [];
  const set = (next: readonly Device[]): WriteResult => props.subject.write(props.name, next);
  const change = (at: number, next: Device): WriteResult => set(devices.with(at, next));
  const add = (): WriteResult =>
    set([...devices, { name: `${element?.name ?? ''}-${devices.length + 1}` }]);
  return (
    <fieldset className={styles['group']}>
      <legend className={styles['label']}>{label}</legend>
      {devices.map((device, at) => (
        // Rows have no id, so use the index.
        // oxlint-disable-next-line react/no-array-index-key
        <div key={at} className={styles['row']}>
          <div className={styles['rowFields']}>
            <TextProperty
              label={t('fields.deviceName')}
              value={device.name}
              write={(name) => change(at, { ...device, name })}
            />
            <DomainProperty
              label={t('fields.deviceAt')}
              value={device.failureDomain}
              write={(place) => {
                const { failureDomain: _old, ...rest } = device;
                return change(at, place === null ? rest : { ...rest, failureDomain: place });
              }}
            />
          </div>
          <IconButton
            icon={Trash2}
            size="s"
            label={t('removeValue', { value: device.name })}
            onClick={() => void set(devices.toSpliced(at, 1))}
          />
        </div>
      ))}
      <ProblemTexts findings={findings} />
      <div>
        <Button size="s" icon={Plus} onClick={() => void add()}>
          {t('addDevice')}
        </Button>
      </div>
    </fieldset>
  );
}
