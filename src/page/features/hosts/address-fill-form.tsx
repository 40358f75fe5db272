import { useId, useMemo, useState, type ReactElement } from 'react';
import {
  addressGroups,
  fillAddresses,
  hasSeparateSubnets,
  type FilledGroup,
  type NetworkChoice,
} from '../../../design/commands/elements/fill-addresses.ts';
import { nameOf } from '../../../design/graph/name-of.ts';
import { kindNames } from '../../../design/model/wording/kind-names.ts';
import { message } from '../../../design/model/message.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useText, useTopologyIndex, useWorkspace } from '../../platform/react/workspace.tsx';
import { announce } from '../../ui/announce.ts';
import { Button } from '../../ui/button.tsx';
import { Checkbox } from '../../ui/checkbox.tsx';
import { KEEPS_ESCAPE } from '../../ui/editing-target.ts';
import styles from './hosts.module.css';
import { texts } from './texts.ts';
import { useAddressPreview, type ComingAddresses } from './use-address-preview.ts';

type Typed = Pick<NetworkChoice, 'network' | 'from'>;

export interface FillFormProps {
  /** Whether the design has a real network, whose field is above this form. */
  readonly isSecond: boolean;
  readonly onPreview: (addresses: ComingAddresses | undefined) => void;
  readonly onFilled: () => void;
}

/**
 * The form that assigns addresses from a CIDR. Table and canvas preview them while the user types.
 */
export function AddressFillForm({ isSecond, onPreview, onFilled }: FillFormProps): ReactElement {
  const t = useTexts(texts);
  const edit = useEdit();
  const { session } = useWorkspace();
  const { say } = useText();
  const index = useTopologyIndex();
  const [chosen, setByLocation] = useState<boolean>();
  const byLocation = useMemo(() => chosen ?? hasSeparateSubnets(index), [chosen, index]);
  const [typed, setTyped] = useState<ReadonlyMap<string | undefined, Typed>>(new Map());
  const [wasSent, setSent] = useState(false);
  const [firstLocation, secondLocation] = useMemo(
    () =>
      addressGroups(index, true).flatMap(({ location = '' }) => index.domains.get(location) ?? []),
    [index],
  );
  const choices = useMemo(
    () =>
      addressGroups(index, byLocation).map((group): NetworkChoice => ({
        group,
        network: group.known,
        from: '',
        ...typed.get(group.location),
      })),
    [index, byLocation, typed],
  );
  const plan = useMemo(() => fillAddresses(index, choices), [index, choices]);
  const { groups, addresses, command } = plan;
  const { hasFocus, handlers } = useAddressPreview(plan, onPreview);

  const count = addresses.size;
  const fill = (): void => {
    setSent(true);
    if (count === 0 || groups.some(({ problem }) => problem !== undefined)) return;
    session.getState().leave('preview');
    if (!edit(command).ok) return;
    announce(t('fill.done', { count }));
    setTyped(new Map());
    setSent(false);
    onFilled();
  };
  return (
    // The key handler only catches Escape from the fields inside the form.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <form
      {...(typed.size > 0 && KEEPS_ESCAPE)}
      {...handlers}
      className={styles['filling']}
      aria-label={t('fill.title')}
      onSubmit={(event) => {
        event.preventDefault();
        fill();
      }}
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || typed.size === 0) return;
        event.stopPropagation();
        setTyped(new Map());
      }}
    >
      <div className={styles['networks']}>
        {choices.map((choice, at) => {
          const { location } = choice.group;
          const others = choices.length > 1 ? t('fill.others') : undefined;
          return (
            <NetworkFields
              key={location ?? ''}
              name={location === undefined ? others : nameOf(index, location)}
              unnamed={t(isSecond ? 'fill.freeIn' : 'fill.network')}
              typed={choice}
              result={groups[at] ?? { from: '' }}
              isFirst={at === 0}
              wasSent={wasSent}
              onChange={(next) => {
                setSent(false);
                setTyped(new Map(typed).set(location, next));
              }}
            />
          );
        })}
        {firstLocation && secondLocation && (
          <Checkbox
            label={t('fill.byZone', { kind: say(message(kindNames[firstLocation.kind])) })}
            checked={byLocation}
            onChange={setByLocation}
          />
        )}
      </div>
      <div className={styles['buttons']}>
        <Button type="submit" variant={hasFocus ? 'primary' : 'default'}>
          {count === 0 ? t('fill.applyNone') : t('fill.apply', { count })}
        </Button>
      </div>
    </form>
  );
}

interface NetworkFieldsProps {
  /** The name of the location. Undefined if there is only one network. */
  readonly name: string | undefined;
  /** The label if there is only one network. */
  readonly unnamed: string;
  readonly typed: Typed;
  readonly result: FilledGroup;
  readonly isFirst: boolean;
  readonly wasSent: boolean;
  readonly onChange: (typed: Typed) => void;
}

function NetworkFields({
  name,
  unnamed,
  typed,
  result,
  isFirst,
  wasSent,
  onChange,
}: NetworkFieldsProps): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  const id = useId();
  const { network, from } = typed;
  // Shows an error only once the input looks complete or the form was submitted.
  const isWhole =
    result.problem?.field === 'from' ? /(?:\.\d+){3}|:\w+$/.test(from) : /\/\d\d/.test(network);
  const problem = wasSent || isWhole ? result.problem : undefined;
  const isMissing = wasSent && isFirst && network.trim() === '';
  const commonInputProps = (field: keyof Typed) => ({
    type: 'text',
    spellCheck: false,
    autoComplete: 'off',
    autoCapitalize: 'off',
    'aria-invalid': problem?.field === field,
    'aria-describedby': problem?.field === field ? id : undefined,
  });
  return (
    <div className={styles['network']}>
      <label>
        <span>{name ?? unnamed}</span>
        <input
          {...commonInputProps('network')}
          aria-label={name === undefined ? undefined : t('fill.networkOf', { name })}
          placeholder="10.0.1.0/24"
          value={network}
          onFocus={({ target }) => target.select()}
          onChange={({ target }) => onChange({ network: target.value, from })}
        />
      </label>
      <label>
        <span>{t('fill.from')}</span>
        <input
          {...commonInputProps('from')}
          className={styles['from']}
          placeholder={result.from}
          value={from}
          onChange={({ target }) => onChange({ network, from: target.value })}
        />
      </label>
      {(problem !== undefined || isMissing) && (
        <p id={id} role="alert">
          {problem === undefined ? t('fill.missing') : say(problem.reason)}
        </p>
      )}
    </div>
  );
}
