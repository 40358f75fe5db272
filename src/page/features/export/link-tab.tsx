import { Copy, Save } from 'lucide-react';
import { useMemo, type ReactNode, type RefObject } from 'react';
import { message, type Localized } from '../../../design/model/message.ts';
import { isOwnComputer } from '../../../design/share/own-computer.ts';
import { shareLink, type ShareLink } from '../../../design/share/share-link.ts';
import { folderAddress, pageAddress } from '../../platform/page-address.ts';
import { useAction } from '../../platform/react/actions.tsx';
import { useCopyText } from '../../platform/react/copy-text.ts';
import { useDocument, useSession, useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import { TextField } from '../../ui/text-field.tsx';
import { EmbedCode } from './embed-code.tsx';
import styles from './export.module.css';
import { texts } from './texts.ts';

const copied: Localized = { en: 'Link copied.' };

export interface LinkTabProps {
  /** The button to focus when the dialog opens with this tab. */
  readonly copyButton: RefObject<HTMLButtonElement | null>;
}

/** The design as a link and as code for other pages, or why there is no link. */
export function LinkTab({ copyButton }: LinkTabProps): ReactNode {
  const topology = useDocument((state) => state.topology);
  const link = useMemo(() => shareLink(topology, pageAddress()), [topology]);
  if (!link.ok) return <Refusal refused={link} wayOut={copyButton} />;
  return (
    <EmbedCode
      base={folderAddress()}
      word={link.url.slice(link.url.indexOf('#') + 1)}
      name={topology.metadata.name}
    >
      <Link link={link} copyButton={copyButton} />
    </EmbedCode>
  );
}

function Link({
  link: { url, long },
  copyButton,
}: {
  link: Extract<ShareLink, { ok: true }>;
  copyButton: RefObject<HTMLButtonElement | null>;
}): ReactNode {
  const t = useTexts(texts);
  const copy = useCopyText();
  const save = useAction('save-file');
  return (
    <section className={styles['part']} aria-label={t('link.title')}>
      <TextField
        label={t('link.label')}
        mono
        readOnly
        value={url}
        onChange={() => undefined}
        onFocus={(event) => event.currentTarget.select()}
        after={
          <Button
            ref={copyButton}
            variant="primary"
            icon={Copy}
            onClick={() => copy(url, message(copied))}
          >
            {t('link.copy')}
          </Button>
        }
        hint={
          long ? (
            <span className={styles['warning']}>
              <SeverityIcon severity="warning" />
              {t('link.long', { length: url.length })}
            </span>
          ) : (
            t('link.about')
          )
        }
      />
      {isOwnComputer(url) && (
        <p className={styles['warning']}>
          <SeverityIcon severity="warning" />
          {t('link.ownComputer')}
        </p>
      )}
      {long && (
        <Button icon={Save} onClick={save.run}>
          {t('link.save')}
        </Button>
      )}
    </section>
  );
}

/** Explains why there is no link, and offers an alternative. */
function Refusal({
  refused: { reason, message: why },
  wayOut,
}: {
  refused: Extract<ShareLink, { ok: false }>;
  wayOut: RefObject<HTMLButtonElement | null>;
}): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const set = useSession((state) => state.set);
  const save = useAction('save-file');
  return (
    <section className={styles['refused']}>
      <p className={styles['refusal']}>
        <SeverityIcon severity={reason === 'secret' ? 'error' : 'warning'} size={18} />
        <span>{say(why)}</span>
      </p>
      <div>
        {reason === 'secret' ? (
          <Button
            ref={wayOut}
            variant="primary"
            onClick={() => set({ dialog: null, panel: 'problems' })}
          >
            {t('link.problems')}
          </Button>
        ) : (
          <Button ref={wayOut} variant="primary" icon={Save} onClick={save.run}>
            {t('link.save')}
          </Button>
        )}
      </div>
    </section>
  );
}
