import { useId, type ReactNode } from 'react';
import {
  resolveConflictCommand,
  isConflictUnresolved,
  type Claim,
  type Disagreement,
} from '../../../import/disagreement.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useDocument, useSession, useText, useWorkspace } from '../../platform/react/workspace.tsx';
import styles from './import.module.css';
import { texts } from './texts.ts';

/** The conflicts between imported files that neither an answer nor an edit has resolved. */
export function useOpenDisagreements(all: readonly Disagreement[] = []): readonly Disagreement[] {
  const topology = useDocument((state) => state.topology);
  const confirmed = useSession((state) => state.imported?.confirmed);
  return all.filter(
    (each) => isConflictUnresolved(each, topology) && confirmed?.includes(each) !== true,
  );
}

/** Lists the values on which the imported files disagree. The user clicks the right one. */
export function Disagreements({ open }: { open: readonly Disagreement[] }): ReactNode {
  const t = useTexts(texts);
  if (open.length === 0) return null;
  return (
    <section>
      <h3>{t('disagree')}</h3>
      {open.map((each) => (
        <DisagreementQuestion key={each.about} disagreement={each} />
      ))}
    </section>
  );
}

function DisagreementQuestion({ disagreement }: { disagreement: Disagreement }): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const { document, session } = useWorkspace();
  const edit = useEdit();
  const id = useId();
  const { about, question, claims } = disagreement;
  const answer = (claim: Claim): void => {
    const { imported, set } = session.getState();
    const isKept = about !== 'port' && claim === claims[0];
    if (!isKept) edit(resolveConflictCommand(disagreement, claim, document.getState().topology));
    else if (imported !== null) {
      set({ imported: { ...imported, confirmed: [...(imported.confirmed ?? []), disagreement] } });
    }
  };
  return (
    <fieldset className={styles['claims']} aria-labelledby={id}>
      <span id={id}>{say(question)}</span>
      {claims.map((claim) => (
        <button key={claim.text} type="button" onClick={() => answer(claim)}>
          <code>{claim.text}</code> <span className={styles['quiet']}>{claim.place}</span>
        </button>
      ))}
      {about === 'port' && <span className={styles['quiet']}>{t('bothRight')}</span>}
    </fieldset>
  );
}
