import type { ReactNode } from 'react';
import type { Term } from '../../../help/glossary/term.ts';
import { terms } from '../../../help/glossary/terms.ts';
import { useSession, useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { ReaderArticle } from '../../ui/reader-dialog.tsx';
import styles from './help.module.css';
import { TermPictures } from './term-pictures.tsx';
import { texts } from './texts.ts';

/** Explains a term: what it is, why it matters, what fails without it, and further reading. */
export function TermPage({ term }: { term: Term }): ReactNode {
  const t = useTexts(texts);
  const { pick } = useText();
  const set = useSession((state) => state.set);
  return (
    <ReaderArticle title={pick(term.question)}>
      <div className={styles['what']}>{pick(term.what)}</div>
      <TermPictures id={term.id} />
      <h4>{t('matters')}</h4>
      <p>{pick(term.matters)}</p>
      {term.lost !== undefined && (
        <>
          <h4>{t('lost')}</h4>
          <p>{pick(term.lost)}</p>
        </>
      )}
      <h4>{t('related')}</h4>
      <div className={styles['related']}>
        {terms
          .filter(({ id }) => term.related.includes(id))
          .map(({ id, name }) => (
            <Button key={id} size="s" onClick={() => set({ dialog: { id: 'glossary', term: id } })}>
              {pick(name)}
            </Button>
          ))}
      </div>
      <h4>{t('sources')}</h4>
      <ul>
        {term.sources.map(({ title, address }) => (
          <li key={address}>
            <a href={address} target="_blank" rel="noreferrer">
              {title}
            </a>
          </li>
        ))}
      </ul>
    </ReaderArticle>
  );
}
