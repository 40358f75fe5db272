import { useState, type ReactElement } from 'react';
import {
  listedUnknownFacts,
  propertiesStoringFact,
} from '../../../../design/model/provenance/unknown-facts.ts';
import { sameValue } from '../../../../design/model/utils/same-value.ts';
import {
  propertyOf,
  properties,
  translateLabel,
  propertyValueLabel,
  visibleProperties,
} from '../../../../design/model/properties/registry.ts';
import { emptyTopology } from '../../../../design/model/topology.ts';
import { findSettings } from '../../../platform/search/find-settings.ts';
import { cellOfSetting, showSettings } from '../../../platform/react/show-settings.ts';
import { useTexts } from '../../../platform/react/use-texts.ts';
import {
  useSession,
  useDocument,
  useText,
  useWorkspace,
} from '../../../platform/react/workspace.tsx';
import { PanelFrame } from '../../../ui/panel-frame.tsx';
import { SearchField } from '../../../ui/search-field.tsx';
import { elementDiagnostics } from '../element-diagnostics.ts';
import { Section } from '../parts.tsx';
import { PropertyField } from '../property-section.tsx';
import { useSettingsSubject, type FormSubject } from '../subject.ts';
import { useFocusRequestedSetting } from '../use-focus-requested-setting.ts';
import { settingGroups, settingFolds, type SettingKey } from './layout.ts';
import styles from './settings.module.css';
import {
  NotInstalledSwitch,
  SurvivalGoalSelect,
  SubnetList,
  CommonRoundTripField,
} from './short-forms.tsx';
import { texts } from './texts.ts';
import { useClusterSubject } from './use-cluster-subject.ts';
import { ServiceList } from '../services/service-list.tsx';

type Subjects = Readonly<Record<'checks' | 'cluster' | 'network', FormSubject>>;

const splitSettingKey = (key: SettingKey) => key.split('.') as [keyof Subjects, string];

/** The settings of the whole design: the common ones first, then the rest in collapsed sections. */
export function SettingsPanel(): ReactElement {
  const t = useTexts(texts);
  const set = useSession((state) => state.set);
  const asked = useSession((state) => state.askedSetting);
  const [query, setQuery] = useState('');
  if (asked !== null && query !== '') setQuery('');
  useFocusRequestedSetting();
  const subjects = useSettingsSubjects();
  const head = (
    <>
      <span className={styles['lead']}>
        {t('inHosts')}{' '}
        <button type="button" className={styles['link']} onClick={() => set({ panel: 'hosts' })}>
          {t('hosts')}
        </button>
      </span>
      <SearchField className={styles['find']} label={t('find')} value={query} onChange={setQuery} />
    </>
  );
  return (
    <PanelFrame title={t('title')} head={head}>
      <div className={styles['settings']}>
        {query.trim() === '' ? (
          <AllSettings subjects={subjects} />
        ) : (
          <SearchResults query={query} subjects={subjects} />
        )}
      </div>
    </PanelFrame>
  );
}

/**
 * The form subjects for the `checks`, `cluster` and `network` settings, with the problems of their
 * fields.
 */
function useSettingsSubjects(): Subjects {
  const topology = useDocument((state) => state.topology);
  const diagnostics = useSession((state) => state.assessment?.diagnostics);
  // Skips `info` problems, which only repeat that a switch is off.
  const counted = diagnostics?.filter(({ severity }) => severity !== 'info') ?? [];
  const parts = ['cluster', 'network'] as const;
  const names = parts.flatMap((part) =>
    visibleProperties(part, [topology[part]]).map(([name]) => name),
  );
  const { byField } = elementDiagnostics(counted, parts, names);
  return {
    checks: useSettingsSubject('checks'),
    cluster: useClusterSubject(byField),
    network: useSettingsSubject('network', byField),
  };
}

function SettingInput({ id, subjects }: { id: SettingKey; subjects: Subjects }): ReactElement {
  const t = useTexts(texts);
  const [part, name] = splitSettingKey(id);
  const isAssumed = useDocument(({ topology }) =>
    listedUnknownFacts(topology).some((fact) => {
      const place = propertiesStoringFact(fact);
      return place?.list === part && place.properties.includes(name);
    }),
  );
  return id === 'checks.profile' ? (
    <div data-property={id}>
      <SurvivalGoalSelect />
    </div>
  ) : (
    <div>
      <PropertyField subject={subjects[part]} name={name} />
      {isAssumed && <p className={styles['assumed']}>{t('assumed')}</p>}
    </div>
  );
}

function AllSettings({ subjects }: { subjects: Subjects }): ReactElement {
  const t = useTexts(texts);
  const isShown = (id: SettingKey): boolean => {
    const [part, name] = splitSettingKey(id);
    return visibleProperties(part, subjects[part].elements).some(([each]) => each === name);
  };
  return (
    <>
      {(Object.keys(settingGroups) as (keyof typeof settingGroups)[]).map((group) => (
        <div key={group} className={styles['group']} data-group={group}>
          <h3>{t(`groups.${group}`)}</h3>
          <div className={styles['fields']}>
            {settingGroups[group].filter(isShown).map((id) => (
              <SettingInput key={id} id={id} subjects={subjects} />
            ))}
            {group === 'cluster' && <NotInstalledSwitch />}
            {group === 'network' && (
              <>
                <div className={styles['double']}>
                  <SubnetList subject={subjects.network} />
                </div>
                <CommonRoundTripField subject={subjects.network} />
              </>
            )}
          </div>
        </div>
      ))}
      <div className={styles['group']}>
        <h3>{t('groups.services')}</h3>
        <ServiceList />
      </div>
      <h3 className={styles['rare']}>{t('rare')}</h3>
      {(Object.keys(settingFolds) as (keyof typeof settingFolds)[]).map((fold) => (
        <SettingsFold key={fold} fold={fold} subjects={subjects} />
      ))}
    </>
  );
}

const defaults = emptyTopology('');

/**
 * Settings that the “Network” group already shows in a short form, so section summaries omit them.
 */
const shownAbove: ReadonlySet<SettingKey> = new Set([
  'network.hostSubnets',
  'network.roundTripTimes',
]);

/**
 * A collapsed section of rare settings. It expands if a field has a problem or was searched for.
 */
function SettingsFold({
  fold,
  subjects,
}: {
  fold: keyof typeof settingFolds;
  subjects: Subjects;
}): ReactElement {
  const t = useTexts(texts);
  const { language } = useText();
  const asked = useSession((state) => state.askedSetting);
  const ids: readonly SettingKey[] = settingFolds[fold];
  const changed = ids.flatMap((id) => {
    const [part, name] = splitSettingKey(id);
    const [value, property] = [subjects[part].elements[0]?.[name], propertyOf(part, name)];
    const usual = [undefined, defaults[part][name], properties[part].usual[name]];
    if (
      property === undefined ||
      shownAbove.has(id) ||
      usual.some((each) => sameValue(each, value))
    )
      return [];
    const isText =
      typeof value === 'string' || (Array.isArray(value) && typeof value[0] === 'string');
    const label = translateLabel(property.label, language);
    if (typeof value === 'number') return `${label} ${value}`;
    return isText ? (propertyValueLabel(property, value, language) ?? []) : label;
  });
  const opens = ids
    .map(splitSettingKey)
    .some(
      ([part, name]) =>
        subjects[part].diagnostics.has(name) || (asked?.part === part && asked.name === name),
    );
  return (
    <Section
      title={t(`folds.${fold}.title`)}
      value={changed.join(t('comma')) || t(`folds.${fold}.hint`)}
      closed={!opens}
    >
      {ids.map((id) => (
        <SettingInput key={id} id={id} subjects={subjects} />
      ))}
    </Section>
  );
}

function SearchResults({ query, subjects }: { query: string; subjects: Subjects }): ReactElement {
  const t = useTexts(texts);
  const { language } = useText();
  const { session } = useWorkspace();
  const found = findSettings(
    useDocument((state) => state.topology),
    query,
    language,
  );
  return (
    <div className={styles['found']}>
      {found.length === 0 && <output>{t('nothing', { query })}</output>}
      {found.map(({ setting, label }) => {
        const id = `${setting.part}.${setting.name}` as SettingKey;
        return cellOfSetting(setting) === undefined ? (
          <SettingInput key={id} id={id} subjects={subjects} />
        ) : (
          <button
            key={id}
            type="button"
            className={styles['link']}
            onClick={() => showSettings(session, setting)}
          >
            {t('showInHosts', { name: label })}
          </button>
        );
      })}
    </div>
  );
}
