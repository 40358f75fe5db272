import { Download, FolderOpen } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import type { Bundle } from '../../../bundle/bundle.ts';
import type { DesignBundle } from '../../../bundle/design-bundle.ts';
import { bundleContents } from '../../../bundle/runbook/contents.ts';
import { hostFiles } from '../../../bundle/installers/host-files.ts';
import { useAction } from '../../platform/react/actions.tsx';
import { useNarrow } from '../../platform/react/narrow.ts';
import { useJob } from '../../platform/react/use-job.ts';
import { useDocument, useLanguage, useSession, useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { Field } from '../../ui/field.tsx';
import { Failure } from '../../ui/failure.tsx';
import { RadioRow } from '../../ui/radio-row.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import { Spinner } from '../../ui/spinner.tsx';
import { ExportTab } from './export-tab.tsx';
import styles from './export.module.css';
import { texts } from './texts.ts';

/** The file to begin with, by installer. */
const firstFiles = { kubeadm: 'RUNBOOK.md', ...hostFiles } as const;
type Installer = keyof typeof firstFiles;
const installers: readonly Installer[] = ['kubeadm', 'kubespray', 'kubekey', 'kubeasz'];

/** The config files as a zip: whether they are ready, how to install them, and what is in it. */
export function ConfigsTab(): ReactNode {
  const t = useTexts(texts);
  const language = useLanguage();
  const topology = useDocument((state) => state.topology);
  const set = useSession((state) => state.set);
  const zip = useAction('download-bundle');
  const { result, error } = useJob('bundle', { topology, language });
  const [installer, setInstaller] = useState<Installer>('kubeadm');
  // On a narrow page, the options are below the files.
  const narrow = useNarrow();
  const readiness = (
    <div className={styles['readiness']}>
      {result !== null && <Readiness bundle={result} installer={installer} />}
      {result === null && error === null && <Spinner label={t('configs.writing')} showLabel />}
    </div>
  );
  return (
    <ExportTab
      options={
        <>
          {!narrow && readiness}
          <Field label={t('configs.installer')} group>
            {(_, labelId) => (
              <fieldset className={styles['rows']} aria-labelledby={labelId}>
                {installers.map((each) => (
                  <RadioRow
                    key={each}
                    name="installer"
                    checked={installer === each}
                    onChoose={() => setInstaller(each)}
                  >
                    <span>
                      {each}
                      <span className={styles['about']}>{t(`configs.installers.${each}`)}</span>
                    </span>
                  </RadioRow>
                ))}
              </fieldset>
            )}
          </Field>
        </>
      }
      actions={
        <>
          <Button
            icon={FolderOpen}
            onClick={() => set({ dialog: null, panel: 'files', inspecting: false })}
          >
            {t('configs.look')}
          </Button>
          <Button variant="primary" icon={Download} disabled={!zip.enabled} onClick={zip.run}>
            {t(
              result !== null && result.chosen.length > 0
                ? 'configs.downloadDraft'
                : 'configs.download',
            )}
          </Button>
        </>
      }
    >
      {narrow && readiness}
      {result !== null && <Chosen bundle={result} />}
      <section className={styles['part']}>
        <h3 className={styles['heading']}>{t('configs.steps')}</h3>
        <ol className={styles['steps']}>
          <li>{t('configs.unpack')}</li>
          <li>
            {t('configs.verify')} <code>sh checks/verify.sh</code>
          </li>
          <li>
            {t(installer === 'kubeadm' ? 'configs.runbook' : 'configs.comments')}{' '}
            <code>{firstFiles[installer]}</code>
          </li>
        </ol>
      </section>
      {result !== null && <Contents bundle={result} />}
      {error !== null && <Failure>{t('configs.failed', { error })}</Failure>}
    </ExportTab>
  );
}

/** Whether the files can be installed as they are. */
function Readiness({
  bundle,
  installer,
}: {
  readonly bundle: DesignBundle;
  readonly installer: Installer;
}): ReactNode {
  const t = useTexts(texts);
  const set = useSession((state) => state.set);
  const isSketch = useSession(({ assessment }) => assessment?.statement.state === 'sketch');
  // kubeasz has no files for IPv6, for example, which does not matter to kubeadm.
  const absent = bundle.absent.filter(({ path }) =>
    installers.every((each) => each === installer || !path.startsWith(`tools/${each}/`)),
  );
  const [errors, missing, chosen] = [bundle.errors.length, absent.length, bundle.chosen.length];
  const isBroken = isSketch || errors + missing > 0;
  const ready = !isBroken && chosen === 0;
  return (
    <div className={styles['refusal']}>
      <SeverityIcon severity={isBroken ? 'warning' : ready ? 'ok' : 'info'} size={18} />
      <span>
        <strong>
          {t(isBroken ? 'configs.notReady' : ready ? 'configs.ready' : 'configs.draft')}
        </strong>
        <span className={styles['about']}>
          {ready && t('configs.readyText')}
          {errors > 0 && t('configs.errors', { count: errors })}{' '}
          {missing > 0 && t('configs.missing', { count: missing })}{' '}
          {chosen > 0 && t('configs.chosen')}
        </span>
        {errors + chosen > 0 && (
          <Button
            size="s"
            className={styles['below']}
            onClick={() => set({ dialog: null, panel: 'problems', inspecting: false })}
          >
            {t(errors > 0 ? 'configs.problems' : 'configs.fillIn')}
          </Button>
        )}
      </span>
    </div>
  );
}

/** A longer list would bury the rest of the tab. The README has all. */
const mostChosen = 40;

/** Each value in the files that nobody has stated. */
function Chosen({ bundle: { chosen } }: { readonly bundle: Bundle }): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  return (
    chosen.length > 0 && (
      <section className={styles['part']}>
        <h3 className={styles['heading']}>{t('configs.chosenTitle')}</h3>
        <ul className={styles['chosen']}>
          {[...new Set(chosen.slice(0, mostChosen).map(say))].map((text) => (
            <li key={text}>{text}</li>
          ))}
          {chosen.length > mostChosen && (
            <li>{t('configs.moreChosen', { count: chosen.length - mostChosen })}</li>
          )}
        </ul>
      </section>
    )
  );
}

/** What the zip contains, by folder. */
function Contents({ bundle }: { readonly bundle: Bundle }): ReactNode {
  const t = useTexts(texts);
  const { pick } = useText();
  return (
    <section className={styles['part']}>
      <h3 className={styles['heading']}>{t('configs.contents', { count: bundle.files.length })}</h3>
      <dl className={styles['contents']}>
        {bundleContents.map(([path, about]) => {
          const count = bundle.files.filter((file) => file.path.startsWith(path)).length;
          return (
            count > 0 && (
              <div key={path}>
                <dt>
                  <code>{path}</code>
                </dt>
                <dd>{pick(about)}</dd>
                <dd>{t('configs.files', { count })}</dd>
              </div>
            )
          );
        })}
      </dl>
    </section>
  );
}
