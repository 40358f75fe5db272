import { SearchX } from 'lucide-react';
import { useMemo, useState, type ReactNode } from 'react';
import { terms } from '../../../help/glossary/terms.ts';
import { useAction, type ActionId } from '../../platform/react/actions.tsx';
import { useSession, useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { EmptyState } from '../../ui/empty-state.tsx';
import { ReaderDialog } from '../../ui/reader-dialog.tsx';
import { searchGlossary } from './search-glossary.ts';
import { TermIcon } from './term-icon.tsx';
import { TermPage } from './term-page.tsx';
import { texts } from './texts.ts';
import { dialogData } from '../../store/open-dialog.ts';

/** The glossary: a list of all terms and the page of the selected one. */
export function GlossaryDialog(): ReactNode {
  const t = useTexts(texts);
  const { pick } = useText();
  const chosen = useSession(({ dialog }) => dialogData(dialog, 'glossary')?.term);
  const set = useSession((state) => state.set);
  const [query, setQuery] = useState('');
  const groups = useMemo(() => searchGlossary(query), [query]);
  return (
    <ReaderDialog
      title={t('title')}
      description={t('description')}
      searchLabel={t('search')}
      listLabel={t('list')}
      query={query}
      onQueryChange={setQuery}
      groups={groups.map((group) => ({
        id: group.id,
        label: pick(group.name),
        items: group.terms.map(({ id, name }) => ({
          id,
          content: (
            <>
              <TermIcon id={id} />
              {pick(name)}
            </>
          ),
        })),
      }))}
      nothing={<EmptyState icon={SearchX} title={t('noMatch')} text={t('noMatchText')} />}
      chosen={chosen ?? ''}
      onChoose={(id) =>
        set({ dialog: { id: 'glossary', term: terms.find((each) => each.id === id)?.id } })
      }
      onClose={() => set({ dialog: null })}
      footer={
        <>
          <HelpActionButton id="show-manual" />
          <HelpActionButton id="show-rules" />
          <HelpActionButton id="show-licences" />
        </>
      }
    >
      {(id) => terms.map((term) => term.id === id && <TermPage key={id} term={term} />)}
    </ReaderDialog>
  );
}

function HelpActionButton({ id }: { id: ActionId }): ReactNode {
  const { icon, label, run } = useAction(id);
  return (
    <Button icon={icon} onClick={run}>
      {label}
    </Button>
  );
}
