import { expect, it } from 'vitest';
import { languages } from '../../../design/model/message.ts';
import { translate } from '../../../locales/text-table.ts';
import { actionTexts } from '../../platform/react/action-texts.ts';
import type { ActionId } from '../../platform/react/actions.tsx';
import { findActions } from './find-actions.ts';
import { findGlossaryTerms } from './find-glossary-terms.ts';
import { actionSearchTerms } from './other-words.ts';

const entries = (Object.keys(actionTexts.actions) as ActionId[]).map((id) => {
  const [label = '', ...others] = languages.map((language) =>
    translate(actionTexts, language)(`actions.${id}`),
  );
  return {
    id,
    group: 'edit' as const,
    label,
    otherLabels: actionSearchTerms(id, [label, ...others]),
    groupLabels: [],
    enabled: true,
  };
});

it.each([
  ['starter', 'show-starters'],
  ['起始模板', 'show-starters'],
  ['findings', 'show-problems'],
  ['图表', 'show-mermaid'],
  ['packet filter', 'show-files'],
  ['virtual IP', 'add-vip'],
  ['address', 'show-hosts'],
  ['地址', 'show-hosts'],
  ['虚拟化宿主机', 'add-hypervisor'],
  ['save topology', 'save-file'],
  ['compare', 'show-library'],
  ['restore', 'plan-change'],
  ['what must it survive', 'find-design'],
  ['downtime', 'show-analysis'],
  ['cidr', 'show-hosts'],
  ['fix all', 'fix-all-safe'],
])('finds actions by words that their labels no longer have: %s', (query, id) => {
  expect(findActions(entries, query, []).flatMap((found) => found.entries)[0]?.entry.id).toBe(id);
});

it('finds terms by other words too', () => {
  expect(findGlossaryTerms('virtual IP', 'en')[0]?.term.id).toBe('vip');
  expect(findGlossaryTerms('混合部署', 'zh')[0]?.term.id).toBe('etcd-cluster');
});
