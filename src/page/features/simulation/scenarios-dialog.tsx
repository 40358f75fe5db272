import { FolderOpen } from 'lucide-react';
import { useRef, useState, type ReactElement } from 'react';
import { limits, type SavedScenario } from '../../../design/model/topology.ts';
import { useEdit } from '../../platform/react/edit.ts';
import {
  useDocument,
  useSession,
  useText,
  useTopologyIndex,
  useWorkspace,
} from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { describeScenarioStep } from '../../store/describe-step.ts';
import { announce } from '../../ui/announce.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { EmptyState } from '../../ui/empty-state.tsx';
import { TextField } from '../../ui/text-field.tsx';
import { ScenarioRow } from './scenario-row.tsx';
import styles from './simulation.module.css';
import { texts } from './texts.ts';
import { simulationIn } from '../../store/mode.ts';

interface DialogProps {
  purpose: 'save' | 'open';
  onClose: () => void;
}

/** Saves the current simulation, or opens, renames and deletes saved ones. */
export function ScenariosDialog({ purpose, onClose }: DialogProps): ReactElement {
  return purpose === 'save' ? (
    <SaveScenarioDialog onClose={onClose} />
  ) : (
    <SavedScenariosDialog onClose={onClose} />
  );
}

function SaveScenarioDialog({ onClose }: { onClose: () => void }): ReactElement {
  const t = useTexts(texts);
  const { document, session } = useWorkspace();
  const edit = useEdit();
  const field = useRef<HTMLInputElement>(null);
  const simulation = useSession(simulationIn);
  const scenarios = useDocument((state) => state.topology.scenarios);
  const origin = scenarios.find(({ id }) => id === simulation?.saved);
  const [name, setName] = useState(useSuggestedName());
  if (simulation === null) return <></>;
  const steps = simulation.steps.slice(0, simulation.cursor);

  const afterSave = (id: string | undefined, savedName: string): void => {
    session.getState().simulate((now) => ({ ...now, saved: id ?? null }));
    announce(t('saved', { name: savedName }));
    onClose();
  };
  const save = (): void => {
    if (name.trim() === '' || !edit({ type: 'add-scenario', name: name.trim(), steps }).ok) return;
    afterSave(document.getState().topology.scenarios.at(-1)?.id, name.trim());
  };
  const replace = ({ id, name: old }: SavedScenario): void => {
    if (edit({ type: 'update-scenario', id, steps }).ok) afterSave(id, old);
  };
  return (
    <Dialog
      size="s"
      onClose={onClose}
      title={t('save')}
      description={t('saveText', { count: steps.length })}
      initialFocus={field}
      footer={
        <>
          {origin !== undefined && (
            <Button onClick={() => replace(origin)}>{t('replace', { name: origin.name })}</Button>
          )}
          <Button variant="primary" disabled={name.trim() === ''} onClick={save}>
            {t('saveIt')}
          </Button>
        </>
      }
    >
      <form
        onSubmit={(event) => {
          event.preventDefault();
          save();
        }}
      >
        <TextField
          label={t('name')}
          inputRef={field}
          value={name}
          maxLength={limits.name}
          onChange={setName}
        />
      </form>
    </Dialog>
  );
}

/** Suggests the steps in words as the name. */
function useSuggestedName(): string {
  const { say } = useText();
  const index = useTopologyIndex();
  const simulation = useSession(simulationIn);
  const steps = simulation?.steps.slice(0, simulation.cursor) ?? [];
  return steps
    .map((step) => say(describeScenarioStep(index, step)))
    .join(', ')
    .slice(0, 80);
}

function SavedScenariosDialog({ onClose }: { onClose: () => void }): ReactElement {
  const t = useTexts(texts);
  const scenarios = useDocument((state) => state.topology.scenarios);
  return (
    <Dialog
      onClose={onClose}
      title={t('open')}
      description={scenarios.length === 0 ? undefined : t('openText')}
    >
      {scenarios.length === 0 ? (
        <EmptyState icon={FolderOpen} title={t('noneSaved')} text={t('noneSavedText')} />
      ) : (
        <ul className={styles['scenarios']} aria-label={t('open')}>
          {scenarios.map((scenario) => (
            <ScenarioRow key={scenario.id} scenario={scenario} onLoaded={onClose} />
          ))}
        </ul>
      )}
    </Dialog>
  );
}
