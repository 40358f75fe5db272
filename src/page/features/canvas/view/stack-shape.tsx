import type { NodeProps } from '@xyflow/react';
import { Minus, Plus } from 'lucide-react';
import { useCallback, useRef, type ReactElement } from 'react';
import { kindFamilyOf, kindIcons } from '../../../platform/react/kind-icon.tsx';
import { CountInput } from '../../../fields/count-input.tsx';
import { useEdit } from '../../../platform/react/edit.ts';
import { useTexts } from '../../../platform/react/use-texts.ts';
import { useDocument, useSession, useWorkspace } from '../../../platform/react/workspace.tsx';
import { verbatim } from '../../../../design/model/message.ts';
import { cx } from '../../../ui/cx.ts';
import type { StackNode } from '../scene/node-types.ts';
import { texts } from '../texts.ts';
import { ShapeBadges } from './shape-badges.tsx';
import { useShapeDataAttributes } from './shape-parts.tsx';
import styles from './shapes.module.css';
import { loadCounterPlanner, useReturningHosts, type CounterPlan } from './use-counter.ts';

/**
 * The most workers that can be added at once. Each needs a name and an address, so more would stall
 * the page.
 */
const mostAdded = 200;

/** Many workers as one card, with their number. */
export function StackShape({ id, data, selected }: NodeProps<StackNode>): ReactElement {
  const t = useTexts(texts);
  const { kind, hosts, down, locations, footHeight } = data;
  const state = useShapeDataAttributes(id, selected, data);
  const isEditing = useSession(({ mode }) => mode.kind === 'edit');
  const isReadOnly = useDocument(({ readOnly }) => readOnly);
  const canCount = kind === 'worker' && isEditing && !isReadOnly;
  const Icon = kindIcons[kind];
  return (
    <div
      className={cx(styles['host'], styles['stack'])}
      style={{ paddingBottom: footHeight }}
      data-shared=""
      data-family={kindFamilyOf('worker')}
      title={isEditing ? t('stack.open') : undefined}
      {...state}
    >
      <div className={styles['hostHead']}>
        <Icon size={18} className={styles['icon'] ?? ''} aria-hidden />
        <span className={styles['words']}>
          <span className={styles['name']}>{t(`stack.${kind}`, { count: hosts.length })}</span>
          {locations !== '' && <span className={styles['detail']}>{locations}</span>}
          {canCount && <WorkerCounter hosts={hosts} />}
          {!isEditing && down > 0 && down < hosts.length && (
            <span className={styles['down']}>{t('stack.down', { count: down })}</span>
          )}
        </span>
        <span className={styles['notes']}>
          <ShapeBadges data={data} />
        </span>
      </div>
    </div>
  );
}

function WorkerCounter({ hosts }: { hosts: readonly string[] }): ReactElement {
  const t = useTexts(texts);
  const edit = useEdit();
  const { document } = useWorkspace();
  const counter = useRef<HTMLSpanElement>(null);
  /** Loaded when the field gets the focus, so that a commit before Ctrl+S edits at once. */
  const planner = useRef<Awaited<ReturnType<typeof loadCounterPlanner>>>(undefined);
  const most = hosts.length + mostAdded;
  const name = t('stack.worker', { count: hosts.length });
  const grow = useCallback<CounterPlan>(
    (edits, index) => edits.planWorkerCount(index, hosts, hosts.length + 1),
    [hosts],
  );
  const { names, setPointed } = useReturningHosts(grow);
  const setCount = async (count: number): Promise<void> => {
    const plan = planner.current ?? (await loadCounterPlanner());
    const planned = plan(document.getState(), (edits, index) =>
      edits.planWorkerCount(index, hosts, count),
    );
    if (planned !== undefined) edit(planned.command);
  };
  const button = (how: 'oneMore' | 'oneLess', Icon: typeof Plus, step: number): ReactElement => (
    <button
      type="button"
      aria-label={t(`count.${how}`, { name })}
      title={names && step > 0 ? t('count.bringBack', { names }) : t(`count.${how}`, { name })}
      onPointerEnter={() => setPointed(step > 0)}
      onPointerLeave={() => setPointed(false)}
      onFocus={() => setPointed(step > 0)}
      onClick={() => void setCount(hosts.length + step)}
    >
      <Icon size={12} aria-hidden />
    </button>
  );
  return (
    <span
      ref={counter}
      role="presentation"
      className={cx(styles['workerCounter'], 'nodrag nopan')}
      // Keeps events inside the counter. A click would otherwise open the host list, and React Flow
      // would handle Enter and the arrow keys.
      onClick={(event) => event.stopPropagation()}
      onKeyDown={(event) => !event.ctrlKey && !event.metaKey && event.stopPropagation()}
    >
      {button('oneLess', Minus, -1)}
      <CountInput
        label={t('stack.number')}
        value={hosts.length}
        most={most}
        refusal={verbatim(t('stack.tooMany', { most }))}
        write={(count) => void setCount(count)}
        // A failure is ignored here, because `setCount` tries again.
        onFocus={() =>
          void loadCounterPlanner().then(
            (plan) => (planner.current = plan),
            () => undefined,
          )
        }
        onKeyEnd={() => counter.current?.closest<HTMLElement>('.react-flow__node')?.focus()}
      />
      {button('oneMore', Plus, 1)}
    </span>
  );
}
