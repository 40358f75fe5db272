import { CircleX, FileCode2 } from 'lucide-react';
import { useDeferredValue, useState, type ReactNode } from 'react';
import { createStore, useStore } from 'zustand';
import type { DesignBundle } from '../../../bundle/design-bundle.ts';
import { installers } from '../../../design/model/control-plane/installer.ts';
import { translateLabel } from '../../../design/model/properties/registry.ts';
import { installerIds } from '../../../design/model/schema/cluster.ts';
import { useMedia } from '../../platform/react/media.ts';
import { useSingleColumn } from '../../platform/react/narrow.ts';
import { useJob } from '../../platform/react/use-job.ts';
import { useRiskChoices } from '../../platform/react/use-risk-choices.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useDocument, useLanguage, usePreferences } from '../../platform/react/workspace.tsx';
import { ButtonGroup } from '../../ui/button-group.tsx';
import { EmptyState } from '../../ui/empty-state.tsx';
import { PanelFrame } from '../../ui/panel-frame.tsx';
import { BareSelect } from '../../ui/select.tsx';
import { Spinner } from '../../ui/spinner.tsx';
import { testIds } from '../../ui/test-ids.ts';
import { BundleButtons, ReadinessLine, BundleNextStep } from './bundle-state.tsx';
import { pathToShow } from './file-groups.ts';
import { FileList } from './file-list.tsx';
import { FileView } from './file-view.tsx';
import styles from './files.module.css';
import { texts } from './texts.ts';

/**
 * The selected file. It is stored outside the panel, so that it is still selected after a visit to
 * Hosts.
 */
const choices = createStore<{ readonly path: string | null }>(() => ({ path: null }));

/** All files of the bundle, and whether they can be installed. */
export function FilesPanel(): ReactNode {
  const t = useTexts(texts);
  const language = useLanguage();
  const topology = useDocument((state) => state.topology);
  const isEmpty = topology.components.length === 0;
  const download = usePreferences((state) => state.download);
  const input = isEmpty ? null : { topology, language, download };
  const { latest, error, progress } = useJob('bundle', input);
  if (!isEmpty && error === null && latest !== null)
    return <BundleBrowser bundle={latest.result} />;
  return (
    <PanelFrame title={t('title')}>
      {isEmpty ? (
        <EmptyState icon={FileCode2} title={t('empty')} text={t('emptyText')} />
      ) : error === null ? (
        <div className={styles['waiting']}>
          <Spinner label={t('writing')} share={progress} showLabel />
        </div>
      ) : (
        <EmptyState icon={CircleX} title={t('failed')} text={t('failedText', { error })} />
      )}
    </PanelFrame>
  );
}

function BundleBrowser({ bundle }: { readonly bundle: DesignBundle }): ReactNode {
  const t = useTexts(texts);
  const { path: chosen } = useStore(choices);
  const language = useLanguage();
  const dispatch = useDocument((state) => state.dispatch);
  const installer = useDocument((state) => state.topology.cluster.installer ?? 'kubeadm');
  // With an installer such as Kubespray, only the load balancers have their own files.
  const coversAll = useDocument((state) => state.topology.hosts.length === bundle.hosts.length);
  const [typed, setTyped] = useState('');
  const query = useDeferredValue(typed.trim());
  // A phone has room for the list or for one file.
  const isColumn = useSingleColumn();
  const [isReading, setIsReading] = useState(false);
  const fitsHead = useMedia('(width >= 1100px)');
  const path = pathToShow(bundle, chosen);
  const about = { bundle };
  const riskChoices = useRiskChoices();
  const installWith = (
    <div className={styles['installer']}>
      <span aria-hidden>{t('installer')}</span>
      <BareSelect
        label={t('installer')}
        options={installerIds.map((value) => ({
          value,
          label: translateLabel(installers[value].name, language),
        }))}
        value={installer}
        onChange={(next) =>
          dispatch({
            type: 'update-settings',
            part: 'cluster',
            patch: { installer: next === 'kubeadm' ? undefined : next },
          })
        }
      />
    </div>
  );
  const showsList = !isColumn || !isReading;
  return (
    <div className={styles['panel']} data-testid={testIds.configs}>
      <PanelFrame
        title={t(coversAll ? 'size' : 'sizeAlone', {
          // The zip also has the checksum list, which the panel does not show.
          files: bundle.files.length + 1,
          hosts: bundle.hosts.length,
        })}
        head={
          <>
            {fitsHead && <ReadinessLine {...about} />}
            {installWith}
            {fitsHead && <BundleButtons {...about} />}
          </>
        }
        footer={
          <div className={styles['footer']}>
            {!fitsHead && <ReadinessLine {...about} />}
            {showsList && <BundleNextStep {...about} aboutConfigs={t('next.configs')} />}
            {showsList && riskChoices && (
              <ButtonGroup {...riskChoices} className={styles['riskChoices']} />
            )}
            {!fitsHead && <BundleButtons {...about} />}
          </div>
        }
      >
        <div className={styles['split']}>
          <FileList
            {...about}
            hidden={!showsList}
            typed={typed}
            query={query}
            onType={setTyped}
            selected={isColumn ? chosen : path}
            followsFocus={!isColumn}
            onSelect={(next) => {
              choices.setState({ path: next });
              setIsReading(true);
            }}
          />
          {(!isColumn || isReading) && (
            <FileView
              key={path}
              bundle={bundle}
              path={path}
              query={query}
              onBack={isColumn ? () => setIsReading(false) : undefined}
            />
          )}
        </div>
      </PanelFrame>
    </div>
  );
}
