import { useEffect, useRef, type ReactNode } from 'react';
import { frontQuestion } from '../../../design/commands/layers/front-names.ts';
import type { VipObstacle } from '../../../design/graph/vip-obstacle.ts';
import { message } from '../../../design/model/message.ts';
import type { FrontChoice } from '../../../verdict/advice/front-choices.ts';
import { asSentences, verdictColour } from '../../../verdict/statement/statement.ts';
import { markChosenPlaces } from '../../platform/react/addition.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { showSettings } from '../../platform/react/show-settings.ts';
import { useJob } from '../../platform/react/use-job.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useDocument, useSession, useText, useWorkspace } from '../../platform/react/workspace.tsx';
import { dialogData } from '../../store/open-dialog.ts';
import { Badge } from '../../ui/badge.tsx';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import { Spinner } from '../../ui/spinner.tsx';
import styles from './front.module.css';
import { texts } from './texts.ts';
import { severityOfColour } from '../../platform/react/severity-of-colour.ts';
import { withdrawVipDenial } from '../../../design/commands/layers/withdraw-vip-denial.ts';
import { isUnknown } from '../../../design/model/unknown.ts';

/** The one step for load balancers, VIP and endpoint. */
export function FrontDialog(): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const set = useSession((state) => state.set);
  const only = useSession(({ dialog }) => dialogData(dialog, 'front')?.only);
  const topology = useDocument((state) => state.topology);
  const { result: choices, error } = useJob('fronts', { topology, only });
  const body = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (choices !== null) body.current?.querySelector('button')?.focus();
  }, [choices]);
  return (
    <Dialog
      size="l"
      title={say(message(frontQuestion))}
      description={t('about')}
      initialFocus={body}
      onClose={() => set({ dialog: null })}
    >
      <div ref={body} tabIndex={-1} className={styles['body']}>
        {error !== null && <p role="alert">{t('failed', { error })}</p>}
        {error === null && choices === null && <Spinner label={t('checking')} showLabel />}
        {choices?.map((choice) =>
          choice.ruledOut === undefined ? (
            <Choice key={choice.front} choice={choice} />
          ) : (
            <div key={choice.front} className={styles['ruledOut']}>
              <Title choice={choice} />
              <span className={styles['reason']}>
                {say(asSentences([choice.ruledOut.text]))}
                <OtherAnswer obstacle={choice.ruledOut.by} />
              </span>
            </div>
          ),
        )}
      </div>
    </Dialog>
  );
}

function Title({ choice }: { choice: FrontChoice }): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  return (
    <span className={styles['title']}>
      <b>{say(choice.title)}</b>
      {choice.isRecommended && <Badge tone="accent">{t('recommended')}</Badge>}
      {choice.isCurrent && <Badge>{t('current')}</Badge>}
    </span>
  );
}

function Choice({ choice }: { choice: FrontChoice }): ReactNode {
  const { say } = useText();
  const workspace = useWorkspace();
  const edit = useEdit();
  const { label, commands, verdict } = choice;
  const colour = verdictColour(verdict);
  const apply = (): void => {
    const { topology: before } = workspace.document.getState();
    const { selection, inspecting, select, set } = workspace.session.getState();
    set({ dialog: null });
    const result = commands.length === 0 ? undefined : edit({ type: 'batch', label, commands });
    if (result?.ok !== true) return;
    markChosenPlaces(workspace, before);
    // The inspector goes on with the endpoint that took the place of its own.
    const at = before.endpoints.findIndex(({ id }) => selection.has(id));
    const endpoint = result.topology.endpoints[at];
    if (endpoint === undefined) select([]);
    else select([endpoint.id], { inspect: inspecting });
  };
  return (
    <button type="button" className={styles['choice']} data-front={choice.front} onClick={apply}>
      <Title choice={choice} />
      <span className={styles['result']}>
        <SeverityIcon severity={severityOfColour(colour)} />
        <span>{say(asSentences([verdict.sentence, ...choice.caveats]))}</span>
        <small>{say(asSentences([choice.needs]))}</small>
        <small data-removes={choice.removes || undefined}>{say(asSentences(choice.effects))}</small>
      </span>
    </button>
  );
}

/** The way back for a user whose earlier answer was wrong. */
function OtherAnswer({ obstacle }: { obstacle: VipObstacle }): ReactNode {
  const t = useTexts(texts);
  const { session, document } = useWorkspace();
  const edit = useEdit();
  const withdraw = (): void => {
    const result = edit(withdrawVipDenial(document.getState().topology));
    // The line asks again, and the dialog would hide it.
    if (result.ok && isUnknown(result.topology, 'load-balancers'))
      session.getState().set({ dialog: null });
  };
  const open = (): void => {
    session.getState().set({ dialog: null });
    showSettings(
      session,
      obstacle === 'cloud'
        ? { part: 'cluster', name: 'environment' }
        : { part: 'network', name: 'hostSubnets' },
    );
  };
  return (
    <Button size="s" onClick={obstacle === 'denied' ? withdraw : open}>
      {t(obstacle === 'denied' ? 'withdraw' : 'settings')}
    </Button>
  );
}
