import { useMemo, useRef, useState, type ReactNode } from 'react';
import {
  hasLocalSubnets,
  planAddresses,
  planLocalAddresses,
} from '../../../design/commands/assign-addresses.ts';
import { selectedHosts } from '../../../design/commands/spread-hosts.ts';
import { ipFamily } from '../../../design/model/ip.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { useEdit } from '../../platform/react/edit.ts';
import {
  topologyIndex,
  useDocument,
  useSession,
  useText,
  useWorkspace,
} from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { announce } from '../../ui/announce.ts';
import { Button } from '../../ui/button.tsx';
import { Checkbox } from '../../ui/checkbox.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { TextField } from '../../ui/text-field.tsx';
import styles from './addresses.module.css';
import { texts } from './texts.ts';

/** The first subnet of the design, or else the /24 of the first address that somebody entered. */
function knownNetwork({ network, hosts, endpoints }: Topology): string {
  const entered = [
    ...hosts.flatMap(({ addresses }) => addresses),
    ...endpoints.flatMap((each) => (each.kind === 'vip' ? each.address : [])),
  ].find((address) => ipFamily(address) === 'IPv4');
  return network.hostSubnets[0]?.cidr ?? entered?.replace(/\.\d+$/, '.0/24') ?? '';
}

/** Assigns free addresses of a network to hosts and previews them first. */
export function AssignAddressesDialog(): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const { session } = useWorkspace();
  const topology = useDocument((state) => state.topology);
  const set = useSession((state) => state.set);
  const edit = useEdit();
  const field = useRef<HTMLInputElement>(null);
  const isZoned = hasLocalSubnets(topology);
  const [cidr, setCidr] = useState(isZoned ? '' : knownNetwork(topology));
  const byZone = isZoned && cidr.trim() === '';
  const [replace, setReplace] = useState(false);
  // Several selected hosts, or all hosts without an address, or all hosts. One selected host is
  // often just the last one drawn.
  const [chosen, setChosen] = useState<ReadonlySet<string>>(() => {
    const selected = selectedHosts(topologyIndex(topology), session.getState().selection);
    const bare = topology.hosts.filter((host) => host.addresses.length === 0);
    const hosts = selected.length > 1 ? selected : bare.length > 0 ? bare : topology.hosts;
    return new Set(hosts.map(({ id }) => id));
  });
  const plan = useMemo(
    () =>
      byZone
        ? planLocalAddresses(topology, chosen, replace)
        : planAddresses(topology, chosen, cidr, replace),
    [topology, chosen, cidr, byZone, replace],
  );
  const becomes = useMemo(
    () => new Map(plan.ok ? plan.hosts.map((each) => [each.host.id, each]) : []),
    [plan],
  );
  const count = plan.ok
    ? plan.hosts.filter(({ after }) => after !== undefined).length + plan.endpoints.length
    : 0;
  const close = (): void => set({ dialog: null });
  const apply = (): void => {
    if (!plan.ok || count === 0) return;
    if (edit(plan.command).ok) announce(t('done', { count }));
    close();
  };
  const toggle = (id: string, on: boolean): void => {
    const next = new Set(chosen);
    if (on) next.add(id);
    else next.delete(id);
    setChosen(next);
  };
  const allChosen = chosen.size === topology.hosts.length;
  return (
    <Dialog
      size="m"
      onClose={close}
      title={t('title')}
      description={t('text')}
      initialFocus={field}
      footer={
        <>
          <Button onClick={close}>{t('cancel')}</Button>
          <Button variant="primary" disabled={count === 0} onClick={apply}>
            {count === 0 ? t('applyNone') : t('apply', { count })}
          </Button>
        </>
      }
    >
      <form
        className={styles['form']}
        onSubmit={(event) => {
          event.preventDefault();
          apply();
        }}
      >
        <TextField
          label={t('network')}
          value={cidr}
          onChange={setCidr}
          mono
          placeholder={isZoned ? t('byZone') : '10.0.1.0/24'}
          maxLength={64}
          inputRef={field}
          error={plan.ok || (cidr.trim() === '' && !byZone) ? undefined : say(plan.problem)}
          hint={t('networkHint')}
        />
        <Checkbox label={t('replace')} checked={replace} onChange={setReplace} />
        <fieldset className={styles['hosts']}>
          <legend>{t('hosts', { count: chosen.size })}</legend>
          <Checkbox
            label={t('all')}
            checked={allChosen ? true : chosen.size === 0 ? false : 'mixed'}
            onChange={(on) => setChosen(new Set(on ? topology.hosts.map(({ id }) => id) : []))}
          />
          <ul className={styles['list']}>
            {topology.hosts.map(({ id, name, addresses }) => {
              const after = becomes.get(id)?.after;
              return (
                <li key={id} className={styles['host']}>
                  <Checkbox
                    label={name}
                    checked={chosen.has(id)}
                    onChange={(on) => toggle(id, on)}
                  />
                  <Change before={addresses.join(', ')} after={after} />
                </li>
              );
            })}
          </ul>
        </fieldset>
        {plan.ok && plan.endpoints.length > 0 && (
          <section className={styles['hosts']}>
            <h3>{t('endpoints')}</h3>
            <ul className={styles['list']}>
              {plan.endpoints.map(({ endpoint, before, after }) => (
                <li key={endpoint.id} className={styles['host']}>
                  <span>{endpoint.name}</span>
                  <Change before={before} after={after} />
                </li>
              ))}
            </ul>
          </section>
        )}
      </form>
    </Dialog>
  );
}

function Change({ before, after }: { before: string; after: string | undefined }): ReactNode {
  const t = useTexts(texts);
  return (
    <span className={styles['change']}>
      {before === '' ? t('none') : before}
      {after !== undefined && (
        <>
          <span aria-hidden> → </span>
          <ins>{after}</ins>
        </>
      )}
    </span>
  );
}
