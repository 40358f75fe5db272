import type { ReactElement } from 'react';
import type { TypedList, ListChoices } from '../../../design/commands/table/list-row.ts';
import { placeFields } from '../../../design/commands/table/words.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import {
  apiAddressChoices,
  columnChoice,
  namePartChoice,
  namePartChoices,
  wordMeanings,
  listedApiAddress,
} from '../../../import/configs/tools/list-answers.ts';
import { clusterWords } from '../../../import/configs/tools/list-clusters.ts';
import { placementUnknowns } from '../../../verdict/statement/place-facts.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Checkbox } from '../../ui/checkbox.tsx';
import { Select } from '../../ui/select.tsx';
import styles from './paste.module.css';
import { texts } from './texts.ts';

const meanings = `master etcd load-balancer worker vip skip host kube-vip external-lb master+etcd
  master+worker master+load-balancer master+etcd+worker master+etcd+load-balancer worker+etcd
  worker+load-balancer`.split(/\s+/);

/** The most words to ask about. A list with more has no column of roles yet. */
const mostWords = 60;

interface ListQuestionsProps {
  readonly list: TypedList;
  readonly text: string;
  /** The design with the list. */
  readonly after: Topology;
  readonly onChoose: (choices: ListChoices) => void;
}

/** Asks where the hosts run, what the words for roles mean, and which address is the API's. */
export function ListQuestions({ list, text, after, onChoose }: ListQuestionsProps): ReactElement {
  const t = useTexts(texts);
  const { table, choices } = list;
  const { fields } = table;
  const open = placementUnknowns(indexTopology(after)).find(({ fact }) => fact === 'column');
  const columns = fields.flatMap((_, at) => {
    const label = table.heads?.[at] || `#${at + 1}`;
    return table.rows.some((row) => row[at]) ? { value: String(at), label } : [];
  });
  const { nameParts = {} } = choices;
  const parts = namePartChoices(list).map(({ part, values }) => ({
    part,
    value: `name:${part}`,
    label: t('ask.namePart', { values: values.slice(0, 3).join(', ') + (values[3] ? ', …' : '') }),
  }));
  const hasLocation = placeFields.some((kind) => fields.includes(kind) || kind in nameParts);
  const addresses = apiAddressChoices(list, text).map((value) => ({ value, label: value }));
  const clusters = clusterWords(list);
  const labelOf = (meaning: string): string =>
    meaning
      .split('+')
      .map((role) => (role in texts.ask.roles ? t(`ask.roles.${role as 'vip'}`) : role))
      .join(' + ');
  return (
    <div className={styles['questions']}>
      <fieldset data-open={open && ''}>
        <legend>{t('ask.where')}</legend>
        {(['zone', 'rack', 'hypervisor'] as const).map((kind) => (
          <Select
            key={kind}
            size="s"
            label={t(`paste.fields.${kind}`)}
            options={[{ value: '-1', label: '–' }, ...columns, ...parts]}
            value={kind in nameParts ? `name:${nameParts[kind]}` : String(fields.indexOf(kind))}
            onChange={(value) =>
              onChoose(
                Number(value) >= 0
                  ? columnChoice(list, Number(value), kind)
                  : namePartChoice(list, kind, parts.find((each) => each.value === value)?.part),
              )
            }
          />
        ))}
        <Checkbox
          label={t(hasLocation ? 'ask.noOther' : 'noZone')}
          checked={choices.hasNoOtherLocation ?? !open}
          onChange={(hasNoOtherLocation) => onChoose({ hasNoOtherLocation })}
        />
        {open && <p>{t('ask.open', { column: open.column! })}</p>}
      </fieldset>
      <fieldset>
        <legend>{t('ask.words')}</legend>
        {wordMeanings(list)
          .slice(0, mostWords)
          .map(([word, meaning]) => (
            <Select
              key={word}
              size="s"
              label={word}
              options={(clusters.includes(word) ? ['use', 'skip'] : meanings).map((value) => ({
                value,
                label: labelOf(value),
              }))}
              value={meaning}
              placeholder={labelOf(meaning)}
              onChange={(next) => onChoose({ words: new Map(choices.words).set(word, next) })}
            />
          ))}
      </fieldset>
      {addresses[0] && (
        <fieldset>
          <legend>{t('ask.api')}</legend>
          <Select
            size="s"
            label={t('paste.fields.address')}
            options={[{ value: 'none', label: t('noZone') }, ...addresses]}
            value={listedApiAddress(list)}
            onChange={(api) => onChoose({ api })}
          />
        </fieldset>
      )}
    </div>
  );
}
