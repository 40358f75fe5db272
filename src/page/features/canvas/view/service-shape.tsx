import type { NodeProps } from '@xyflow/react';
import type { ReactElement } from 'react';
import { mostAddressLines } from '../../../../design/layout/service-shapes.ts';
import { kindIcons } from '../../../platform/react/kind-icon.tsx';
import { cx } from '../../../ui/cx.ts';
import type { ServiceNode } from '../scene/node-types.ts';
import { ShapeName } from './rename-field.tsx';
import { useShapeDataAttributes } from './shape-parts.tsx';
import styles from './shapes.module.css';

/** A service: a row on the card of its host, or a dashed card if it is external. */
export function ServiceShape({ id, data, selected }: NodeProps<ServiceNode>): ReactElement {
  const { name, service, addresses, isExternal } = data;
  const state = useShapeDataAttributes(id, selected, data);
  const hidden = addresses.length - mostAddressLines;
  return (
    <div
      className={cx(styles['component'], styles['service'])}
      data-family="host"
      data-external={isExternal || undefined}
      {...state}
    >
      <kindIcons.service size={isExternal ? 17 : 14} className={styles['icon'] ?? ''} aria-hidden />
      <span className={styles['words']}>
        <ShapeName id={id} name={name} service={service} />
        {addresses.slice(0, mostAddressLines).map((address, at) => (
          <span key={address} className={styles['address']} title={addresses.join('\n')}>
            {hidden > 0 && at === mostAddressLines - 1 ? `${address} +${hidden}` : address}
          </span>
        ))}
      </span>
    </div>
  );
}
