import { X } from 'lucide-react';
import { useState, type ReactElement, type ReactNode } from 'react';
import {
  planServiceEdit,
  type ServiceChange,
} from '../../../../design/commands/elements/edit-service.ts';
import { listedHostsOf } from '../../../../design/commands/moving/place-service.ts';
import { serviceKindIds } from '../../../../design/model/schema/network.ts';
import { limits } from '../../../../design/model/topology.ts';
import { serviceKinds } from '../../../../design/services/kinds.ts';
import { printServiceLink, splitServiceLinks } from '../../../../design/services/links.ts';
import { serviceIdOf, type Service } from '../../../../design/services/services.ts';
import type { WriteResult } from '../../../fields/draft.ts';
import { dispatchPlan, renameService } from '../../../platform/react/edit-service.ts';
import { showSettings } from '../../../platform/react/show-settings.ts';
import { useTexts } from '../../../platform/react/use-texts.ts';
import {
  usePositionFreeIndex,
  useSessionCommands,
  useText,
  useWorkspace,
} from '../../../platform/react/workspace.tsx';
import { Button } from '../../../ui/button.tsx';
import { IconButton } from '../../../ui/icon-button.tsx';
import { usePropertyLabel } from '../controls.tsx';
import { ChoiceProperty, ListProperty, TextProperty } from '../fields.tsx';
import styles from '../inspector.module.css';
import { ElementLink, Section } from '../parts.tsx';
import { settingOfServer, type ServerSetting } from './setting-of-server.ts';
import { texts } from './texts.ts';
import { groupBy } from '../../../../design/model/utils/group-by.ts';
import { useFocusRequestedSetting } from '../use-focus-requested-setting.ts';

interface Props {
  readonly service: Service;
}

/** The properties of a service. */
export function ServiceInspector({ service }: Props): ReactElement {
  const workspace = useWorkspace();
  // A new name gives a new id. The form keeps its key then, so that the focus stays in it.
  const [renamed, setRenamed] = useState<{ id: string; key: string }>();
  const key = renamed?.id === service.id ? renamed.key : service.id;
  const rename = (name: string): WriteResult => {
    const refusal = renameService(workspace, service.id, name);
    if (refusal === undefined) setRenamed({ id: serviceIdOf(name), key });
    return refusal;
  };
  return <ServiceForm key={key} service={service} rename={rename} />;
}

/** Returns functions that change a service. `press` is for buttons, and shows a refusal in a toast. */
function useServiceEdit({ storedName }: Service): {
  write: (change: ServiceChange) => WriteResult;
  press: (change: ServiceChange) => void;
} {
  const workspace = useWorkspace();
  const { notify } = useSessionCommands();
  const write = (change: ServiceChange): WriteResult =>
    dispatchPlan(workspace, (index) => planServiceEdit(index, storedName, change));
  const press = (change: ServiceChange): void => {
    const refusal = write(change);
    if (refusal !== undefined) notify('warning', refusal);
  };
  return { write, press };
}

function ServiceForm({
  service,
  rename,
}: Props & { rename: (name: string) => WriteResult }): ReactElement {
  const t = useTexts(texts);
  const { say, pick } = useText();
  const { write } = useServiceEdit(service);
  useFocusRequestedSetting();
  const { impact } = service;
  return (
    <>
      <div className={styles['first']}>
        <div className={styles['property']} data-property="service.name">
          {' '}
          <TextProperty
            label={t('name')}
            layout="row"
            value={say(service.name)}
            maxLength={limits.name}
            write={rename}
          />
        </div>
        <ChoiceProperty
          label={t('kind')}
          layout="row"
          value={service.kind}
          options={serviceKindIds.map((value) => ({
            value,
            label: value === 'other' ? t('otherKind') : pick(serviceKinds[value].title),
          }))}
          write={(kind) => write({ kind })}
        />
        <ListProperty
          label={t('addresses.label')}
          layout="row"
          value={service.addresses}
          placeholder={t('addresses.example')}
          errorOf={() => undefined}
          write={(addresses) => write({ addresses: [...new Set(addresses)] })}
        />
        {impact !== undefined && (
          <p className={styles['fact']}>
            <b>{t('impact')}</b> {say(impact)}
          </p>
        )}
      </div>
      <HostsSection service={service} />
      <ConnectionsSection service={service} />
      <SettingsSection service={service} />
    </>
  );
}

function HostsSection({ service }: Props): ReactElement {
  const t = useTexts(texts);
  const { topology } = usePositionFreeIndex();
  const { write, press } = useServiceEdit(service);
  const listed = new Set(listedHostsOf(service));
  const running = new Set(service.hosts.map(({ id }) => id));
  const others = topology.hosts.filter(({ id }) => !running.has(id));
  return (
    <Section title={t('hosts.label')}>
      <div className={styles['group']}>
        {running.size === 0 && <p className={styles['empty']}>{t('hosts.none')}</p>}
        {service.hosts.map(({ id, name }) =>
          listed.has(id) ? (
            <div key={id} className={styles['removable']}>
              <ElementLink id={id} />
              <IconButton
                icon={X}
                size="s"
                label={t('hosts.remove', { name })}
                onClick={() => press({ hosts: [...listed].filter((each) => each !== id) })}
              />
            </div>
          ) : (
            <ElementLink key={id} id={id} note={t('hosts.bySetting')} />
          ),
        )}
      </div>
      {others.length > 0 && (
        <ChoiceProperty<string>
          label={t('hosts.add')}
          layout="row"
          value=""
          placeholder={t('hosts.choose')}
          options={others.map(({ id, name }) => ({ value: id, label: name }))}
          write={(id) => write({ hosts: [...listed, id] })}
        />
      )}
    </Section>
  );
}

const ways = ['from', 'to'] as const;

function ConnectionsSection({ service }: Props): ReactElement {
  const t = useTexts(texts);
  const { write, press } = useServiceEdit(service);
  const linksOf = (way: 'from' | 'to'): Service['links'] =>
    service.links.filter(({ isInbound }) => isInbound === (way === 'from'));
  const assumed = ways.filter((way) => linksOf(way).some(({ isAssumed }) => isAssumed));
  const isTyped = ways.some((way) => service.entry?.[way] !== undefined);
  const confirm = (): void =>
    press(Object.fromEntries(assumed.map((way) => [way, linksOf(way).map(printServiceLink)])));
  return (
    <Section title={t('links.title')}>
      {ways.map((way) => (
        <TextProperty
          key={way}
          label={t(`links.${way}`)}
          mono
          value={linksOf(way).map(printServiceLink).join(', ')}
          placeholder={t('links.none')}
          hint={assumed.includes(way) ? t('links.assumed') : undefined}
          write={(text) => write({ [way]: splitServiceLinks(text) })}
        />
      ))}
      {(assumed.length > 0 || isTyped) && (
        <div className={styles['actions']}>
          {assumed.length > 0 && (
            <Button size="s" onClick={confirm}>
              {t('links.confirm')}
            </Button>
          )}
          {isTyped && (
            <Button size="s" onClick={() => press({ from: undefined, to: undefined })}>
              {t('links.reset')}
            </Button>
          )}
        </div>
      )}
      <p className={styles['fact']}>{t('links.help')}</p>
    </Section>
  );
}

/** The servers that settings specify, each with a button that opens its setting. */
function SettingsSection({ service }: Props): ReactNode {
  const t = useTexts(texts);
  const { topology } = usePositionFreeIndex();
  const { session } = useWorkspace();
  const label = usePropertyLabel();
  const show = (setting: ServerSetting): void => {
    if (setting.element === undefined) return showSettings(session, setting);
    session.getState().select([setting.element]);
    session.getState().set({ askedSetting: setting });
  };
  const rows = service.servers.map((server) => ({
    ...settingOfServer(topology, server),
    text: server.text,
  }));
  return (
    rows.length > 0 && (
      <Section title={t('settings.title')}>
        {Array.from(
          groupBy(rows, ({ name, element }) => `${name} ${element}`),
          ([key, own]) => {
            const setting = own[0]!;
            return (
              <div key={key} className={styles['group']}>
                <code className={styles['keptField']}>
                  {own.map(({ text }) => text).join(', ')}
                </code>
                <div>
                  <Button size="s" onClick={() => show(setting)}>
                    {t('settings.show', { name: label(setting.part, setting.name) })}
                  </Button>
                </div>
              </div>
            );
          },
        )}
      </Section>
    )
  );
}
