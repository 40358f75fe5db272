import { Draft } from '../../diagnostics/support/draft.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { Localized } from '../../../design/model/message.ts';
import { fromDraft, type Candidate } from '../candidate.ts';

const text: Localized = { en: 'Extend {name} to every zone' };

/** Extends a cloud load balancer from some zones to all zones of its region. */
export function* cloudZones(index: TopologyIndex): Iterable<Candidate> {
  for (const endpoint of index.topology.endpoints) {
    if (endpoint.kind !== 'cloud-lb' || endpoint.zones.length === 0) continue;
    const draft = new Draft(index);
    draft.patch('endpoints', endpoint.id, { zones: [] });
    const id = `cloud-zones:${endpoint.id}`;
    yield* fromDraft(draft, id, id, text, { name: endpoint.name });
  }
}
