import { useMemo, type ReactElement } from 'react';
import { withDesignName } from '../../../../design/model/with-design-name.ts';
import { templateById, templates } from '../../../../design/model/templates/registry.ts';
import { useAction } from '../../../platform/react/actions.tsx';
import { DesignPicture } from '../../../platform/react/design-picture.tsx';
import { useText, useWorkspace } from '../../../platform/react/workspace.tsx';
import { SeverityIcon } from '../../../ui/severity-icon.tsx';
import { testIds } from '../../../ui/test-ids.ts';
import styles from './empty-canvas.module.css';
import { texts } from '../texts.ts';
import { useTexts } from '../../../platform/react/use-texts.ts';

/** The templates on the start page: one for each way to run etcd and to reach the API. */
const starters = ['stacked-3-zones', 'external-5-5-3-zones', 'cloud-3-zones'] as const;

/** Previews of a few templates. A click opens one. */
export function TemplateTiles(): ReactElement {
  const t = useTexts(texts);
  const all = useAction('show-starters');
  return (
    <>
      <div className={styles['start']}>
        <h3>{t('empty.template')}</h3>
        <button type="button" className={styles['all']} onClick={all.run}>
          {t('empty.all', { count: templates.length })}
        </button>
      </div>
      <ul className={styles['tiles']} aria-label={t('empty.template')}>
        {starters.map((starter) => (
          <TemplateTile key={starter} starter={starter} />
        ))}
      </ul>
    </>
  );
}

function TemplateTile({ starter }: { starter: (typeof starters)[number] }): ReactElement | null {
  const t = useTexts(texts);
  const { pick } = useText();
  const { openDesign } = useWorkspace();
  const template = templateById(starter);
  const topology = useMemo(() => template?.build(), [template]);
  if (template === undefined || topology === undefined) return null;
  const title = pick(template.title);
  return (
    <li>
      <button
        type="button"
        className={styles['tile']}
        data-testid={testIds.template(starter)}
        title={pick(template.description)}
        onClick={() => openDesign(withDesignName(topology, title))}
      >
        <DesignPicture topology={topology} className={styles['picture']} />
        <span className={styles['words']}>
          <b>{title}</b>
          <span className={styles['survives']}>
            <SeverityIcon severity="ok" size={15} />
            {t(`empty.survives.${starter}`)}
          </span>
        </span>
      </button>
    </li>
  );
}
