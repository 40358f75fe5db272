import { useId, useRef, type ReactElement } from 'react';
import { applyCommand } from '../../../design/commands/apply.ts';
import { switchEndpoint, switchLabel } from '../../../design/commands/layers/switch-endpoint.ts';
import type { EndpointKind, Topology, Endpoint } from '../../../design/model/topology.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import {
  useWorkspace,
  useSessionCommands,
  topologyIndex,
} from '../../platform/react/workspace.tsx';
import styles from './inspector.module.css';
import { texts } from './texts.ts';

const offered = [
  ['vip', 'keepalived'],
  ['kube-vip', 'kube-vip'],
  ['external-lb', 'F5, NetScaler…'],
  ['cloud-lb', ''],
  ['dns', ''],
  ['node-proxy', ''],
  ['direct', ''],
] as const satisfies readonly (readonly [EndpointKind, string])[];

/** The design before a row of choices, and after the last of them. */
interface Trial {
  /** The position of the endpoint in its list, which the choices keep. */
  readonly at: number;
  readonly start: Topology;
  readonly result: Topology;
}

/** The kind of an API address. The drawing follows the choice. */
export function EndpointChoice({ endpoint }: { endpoint: Endpoint }): ReactElement {
  const t = useTexts(texts);
  const group = useId();
  const { document } = useWorkspace();
  const { select } = useSessionCommands();
  const edit = useEdit();
  const trial = useRef<Trial>(null);
  const choose = (kind: EndpointKind): void => {
    const now = document.getState().topology;
    const at = now.endpoints.findIndex(({ id }) => id === endpoint.id);
    // Arrow keys choose every kind on their way, and some kinds remove the load balancers. So each
    // choice starts from the design before the first one, until something else is edited.
    const start =
      trial.current?.result === now && trial.current.at === at ? trial.current.start : now;
    const command = switchEndpoint(topologyIndex(start), start.endpoints[at]?.id ?? '', kind);
    const made = command && applyCommand(start, command);
    const topology = made?.ok === true ? made.topology : start;
    const label = switchLabel(endpoint, kind);
    const result = edit({ type: 'restore-version', label, topology });
    if (!result.ok) return;
    trial.current = { start, result: document.getState().topology, at };
    select(
      result.topology.endpoints.slice(at, at + 1).map(({ id }) => id),
      { inspect: true },
    );
  };
  return (
    <fieldset className={styles['choice']}>
      <legend>{t('reachedBy')}</legend>
      {offered.map(([kind, products]) => (
        <label key={kind}>
          <input
            type="radio"
            name={group}
            checked={kind === endpoint.kind}
            onChange={() => choose(kind)}
          />
          {t(`endpointKinds.${kind}`)}
          {products !== '' && <small>{products}</small>}
        </label>
      ))}
    </fieldset>
  );
}
