import type { ReactNode } from 'react';
import type { TermId } from '../../../help/glossary/term.ts';
import { failureTolerance, quorumSize } from '../../../design/graph/quorum.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { templateById } from '../../../design/model/templates/registry.ts';
import { DesignPicture } from '../../platform/react/design-picture.tsx';
import { kindOf } from '../../platform/react/kind-icon.tsx';
import { useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import styles from './help.module.css';
import { texts } from './texts.ts';

const zones = 'stacked-3-zones';

/** Templates that show a term. `marked` selects the elements to highlight, by kind or id. */
const examples: Partial<Record<TermId, readonly { starter: string; marked: string }[]>> = {
  'load-balancer': [{ starter: zones, marked: 'load-balancer' }],
  'control-plane': [{ starter: zones, marked: 'control-plane' }],
  etcd: [{ starter: zones, marked: 'etcd' }],
  'etcd-cluster': [
    { starter: 'stacked', marked: 'etcd' },
    { starter: 'external-etcd', marked: 'etcd' },
  ],
  worker: [{ starter: zones, marked: 'worker' }],
  host: [{ starter: zones, marked: 'host' }],
  region: [{ starter: zones, marked: 'region' }],
  zone: [{ starter: zones, marked: 'zone' }],
  'failure-domain': [{ starter: zones, marked: 'zone' }],
  vip: [{ starter: zones, marked: 'vip' }],
  'cloud-lb': [{ starter: 'cloud-3-zones', marked: 'cloud-lb' }],
  direct: [{ starter: 'single-master', marked: 'direct' }],
  'cut-set': [{ starter: 'bad-two-zones-2-1', marked: 'zone-a' }],
};

/** Pictures or a table for a term. Some terms have none. */
export function TermPictures({ id }: { id: TermId }): ReactNode {
  if (id === 'quorum') return <QuorumTable />;
  const shown = examples[id];
  if (shown === undefined) return null;
  return (
    <div className={styles['pictures']}>
      {shown.map((example) => (
        <TemplateFigure key={example.starter} {...example} />
      ))}
    </div>
  );
}

function TemplateFigure({ starter, marked }: { starter: string; marked: string }): ReactNode {
  const t = useTexts(texts);
  const { pick } = useText();
  const template = templateById(starter);
  if (template === undefined) return null;
  const topology = template.build();
  const index = indexTopology(topology);
  const ids = [...index.elements.keys()].filter(
    (id) => id === marked || kindOf(index, id) === marked,
  );
  return (
    <figure className={styles['figure']}>
      <DesignPicture topology={topology} marked={new Set(ids)} className={styles['picture']} />
      <figcaption>{t('marked', { design: pick(template.title) })}</figcaption>
    </figure>
  );
}

/** A table of votes and quorum for common cluster sizes. */
function QuorumTable(): ReactNode {
  const t = useTexts(texts);
  return (
    <table className={styles['votes']}>
      <caption>{t('votes.caption')}</caption>
      <thead>
        <tr>
          <th scope="col">{t('votes.members')}</th>
          <th scope="col">{t('votes.quorum')}</th>
          <th scope="col">{t('votes.survives')}</th>
        </tr>
      </thead>
      <tbody>
        {[1, 2, 3, 4, 5, 7].map((members) => (
          <tr key={members}>
            <th scope="row">{members}</th>
            <td>{quorumSize(members)}</td>
            <td>{failureTolerance(members)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
