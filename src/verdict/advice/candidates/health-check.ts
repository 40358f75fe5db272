import { Draft } from '../../diagnostics/support/draft.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { Localized } from '../../../design/model/message.ts';
import { nameList } from '../../conditions/condition.ts';
import { fromDraft, mostTouched, type Candidate } from '../candidate.ts';

const text: Localized = {
  en: 'Make HAProxy check /readyz on {names}, so that masters without etcd get no requests',
};

/** Replaces NGINX's passive check or a TCP check with one that also detects etcd failures. */
export function* healthCheck(index: TopologyIndex): Iterable<Candidate> {
  const blind = index.loadBalancers.filter(
    ({ software, healthCheck: check }) => software !== 'haproxy' || check !== 'readyz',
  );
  if (blind.length > mostTouched) return;
  const draft = new Draft(index);
  for (const { id } of blind) {
    draft.patch('components', id, { software: 'haproxy', healthCheck: 'readyz' });
  }
  yield* fromDraft(draft, 'health-check', 'health-check', text, { names: nameList(blind) });
}
