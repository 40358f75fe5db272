import { Download } from 'lucide-react';
import type { ReactElement, Ref } from 'react';
import { useAction } from '../../platform/react/actions.tsx';
import { useJob } from '../../platform/react/use-job.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSession, useLanguage, useDocument } from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import styles from './hosts.module.css';
import { texts } from './texts.ts';

export interface HostsFooterProps {
  /** Rows with something blue. */
  readonly count: number;
  readonly download: Ref<HTMLButtonElement>;
}

/** How much is left to fill in, and the download. Files says why a filled design is still a draft. */
export function HostsFooter({ count, download }: HostsFooterProps): ReactElement {
  const t = useTexts(texts);
  const set = useSession((state) => state.set);
  const zip = useAction('download-bundle');
  const language = useLanguage();
  const topology = useDocument((state) => state.topology);
  // With something to fill in, the zip is a draft, and no worker has to write it to find out.
  const { latest } = useJob('bundleOutline', count > 0 ? null : { topology, language });
  const readiness = latest?.result.readiness;
  const isReady = count === 0 && readiness === 'ready';
  return (
    <>
      <output className={styles['state']}>
        {count > 0 ? (
          <>
            <b className={styles['count']}>{t('footer.count', { count })}</b>
            <span className={styles['wide']}>{t('footer.until')}</span>
          </>
        ) : (
          <>
            {isReady && <SeverityIcon severity="ok" size={16} />}
            <b>{t('footer.done')}</b>
            {readiness === 'errors' && <span className={styles['wide']}>{t('footer.errors')}</span>}
          </>
        )}
      </output>
      {count === 0 && (
        <Button className={styles['wide']} onClick={() => set({ panel: 'files' })}>
          {t('footer.files')}
        </Button>
      )}
      <Button
        ref={download}
        icon={Download}
        variant={isReady ? 'primary' : 'default'}
        disabled={!zip.enabled}
        onClick={zip.run}
      >
        {isReady ? zip.label : t('footer.draft')}
      </Button>
    </>
  );
}
