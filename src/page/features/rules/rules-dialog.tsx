import { SearchX } from 'lucide-react';
import { useMemo, useState, type ReactNode } from 'react';
import { ruleGroups } from '../../../verdict/diagnostics/groups.ts';
import { ruleById, rules } from '../../../verdict/diagnostics/registry.ts';
import { useSession, useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { EmptyState } from '../../ui/empty-state.tsx';
import { ReaderDialog } from '../../ui/reader-dialog.tsx';
import { RulePage } from './rule-page.tsx';
import { RuleRow } from './rule-row.tsx';
import { searchRules } from './search-rules.ts';
import { texts } from './texts.ts';
import { dialogData } from '../../store/open-dialog.ts';

/** A list of all rules and the page of the selected one. */
export function RulesDialog(): ReactNode {
  const t = useTexts(texts);
  const { language, pick } = useText();
  const chosen = useSession(({ dialog }) => dialogData(dialog, 'rules')?.rule) ?? '';
  const set = useSession((state) => state.set);
  const assessment = useSession((state) => state.assessment);
  const [query, setQuery] = useState('');
  const found = useMemo(() => searchRules(rules, query, language), [query, language]);
  const counts = useMemo(() => {
    const byRule = new Map<string, number>();
    for (const { rule: id } of assessment?.diagnostics ?? []) {
      byRule.set(id, (byRule.get(id) ?? 0) + 1);
    }
    return byRule;
  }, [assessment]);
  return (
    <ReaderDialog
      title={t('title')}
      description={t('description', { count: rules.length })}
      searchLabel={t('search')}
      listLabel={t('list')}
      query={query}
      onQueryChange={setQuery}
      groups={found.map(({ group, rules: members }) => ({
        id: group,
        label: pick(ruleGroups[group]),
        items: members.map((rule) => ({
          id: rule.id,
          content: <RuleRow rule={rule} count={counts.get(rule.id) ?? 0} />,
        })),
      }))}
      nothing={<EmptyState icon={SearchX} title={t('noMatch')} text={t('noMatchText')} />}
      chosen={chosen}
      onChoose={(id) => set({ dialog: { id: 'rules', rule: id } })}
      onClose={() => set({ dialog: null })}
    >
      {(id) => {
        const rule = ruleById.get(id);
        return rule === undefined ? (
          <EmptyState title={t('unknown', { id })} text={t('unknownText')} />
        ) : (
          <RulePage rule={rule} count={counts.get(id) ?? 0} />
        );
      }}
    </ReaderDialog>
  );
}
