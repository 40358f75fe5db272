import { memo, useEffect, useMemo, useState, type ReactElement } from 'react';
import type { LayerChangeId } from '../../../design/commands/offers/layer-change-ids.ts';
import { layerChanges, type LayerChange } from '../../../design/commands/offers/layer-changes.ts';
import { applyCommand } from '../../../design/commands/apply.ts';
import { pastedRoots } from '../../../design/commands/parts/plan-paste.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { usePreview } from '../../platform/react/preview.ts';
import { useCalmIndex, useSessionCommands, useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import styles from './inspector.module.css';
import { Section } from './parts.tsx';
import { selectionAfter } from './selection-after.ts';
import { texts } from './texts.ts';

/** In a larger design, the changes are computed only when someone asks for them. */
const mostElements = 1000;

/** Changes of the layers that the elements belong to. */
export const LayerChanges = memo(function LayerChanges({
  ids,
  closed = false,
}: {
  ids: readonly string[];
  closed?: boolean;
}): ReactElement | null {
  const t = useTexts(texts);
  const isLarge = useCalmIndex().elements.size > mostElements;
  const known = useChanges(ids, !isLarge);
  if (!isLarge && known.length === 0) return null;
  return (
    <Section title={t('sections.changes')} closed={closed || isLarge}>
      <Offers ids={ids} known={isLarge ? undefined : known} />
    </Section>
  );
});

function useChanges(ids: readonly string[], wanted: boolean): readonly LayerChange[] {
  const index = useCalmIndex();
  const key = ids.join(' ');
  return useMemo(() => (wanted ? layerChanges(index, key.split(' ')) : []), [index, key, wanted]);
}

/** The canvas shows the chosen change until it is applied. */
function Offers({
  ids,
  known,
}: {
  ids: readonly string[];
  known: readonly LayerChange[] | undefined;
}): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  const { topology } = useCalmIndex();
  const late = useChanges(ids, known === undefined);
  const changes = known ?? late;
  const { select, requestView, leave } = useSessionCommands();
  const edit = useEdit();
  const [chosen, setChosen] = useState<LayerChangeId | null>(null);
  const shown = changes.find(({ id }) => id === chosen);
  const command = shown?.command;
  usePreview(useMemo(() => command && [command], [command]));
  // After the preview, so that the new elements are on the canvas.
  useEffect(() => {
    const result = command && applyCommand(topology, command);
    if (result?.ok === true) requestView('reveal', pastedRoots(topology, result.topology));
  }, [command, topology, requestView]);

  const apply = (change: LayerChange): void => {
    setChosen(null);
    leave('preview');
    const result = edit(change.command);
    if (!result.ok) return;
    select(selectionAfter(topology, result.topology, ids), { inspect: true });
  };
  if (changes.length === 0) return <p className={styles['empty']}>{t('empty.changes')}</p>;
  return (
    <ul className={styles['changes']}>
      {changes.map((change) => (
        <li key={change.id}>
          <Button
            aria-expanded={change === shown}
            onClick={() => setChosen(change === shown ? null : change.id)}
          >
            {say(change.label)}
          </Button>
          {change === shown && (
            <div className={styles['shown']}>
              <span className={styles['empty']}>{t('shownOnCanvas')}</span>
              <Button size="s" onClick={() => apply(change)}>
                {t('apply')}
              </Button>
            </div>
          )}
        </li>
      ))}
    </ul>
  );
}
