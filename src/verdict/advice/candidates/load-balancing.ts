import { Draft } from '../../diagnostics/support/draft.ts';
import {
  addLoadBalancer,
  addLoadBalancing,
  addTo,
  addVip,
  addVoter,
} from '../../diagnostics/support/grow.ts';
import { pointClientsToNew } from '../../diagnostics/support/point-clients-to.ts';
import { hasLoadBalancing, vipEndpoints } from '../../diagnostics/support/load-balancing.ts';
import { freeAddressBeside } from '../../diagnostics/support/addresses.ts';
import { hostsOf } from '../../diagnostics/support/domains.ts';
import { nameList } from '../../conditions/condition.ts';
import {
  loadBalancerGroups,
  votersOf,
  type TopologyIndex,
} from '../../../design/graph/topology-index.ts';
import { isCloud } from '../../../design/model/environment.ts';
import { localizedTexts, type Localized } from '../../../design/model/message.ts';
import { fromDraft, mostTouched, type Candidate } from '../candidate.ts';

const fronts = ['pair', 'onMasters', 'kubeVip', 'external', 'nodeProxy'] as const;
type Front = (typeof fronts)[number] | 'cloud';

const before: Readonly<Record<Front, Localized>> = {
  pair: { en: 'Put two load balancers with a VIP in front of the masters' },
  onMasters: { en: 'Run a load balancer on every master, with one VIP' },
  kubeVip: { en: 'Run kube-vip on the masters' },
  external: { en: 'Put your company’s own load balancer in front of the masters' },
  nodeProxy: { en: 'Run a proxy on each node, in front of the masters' },
  cloud: { en: 'Put a cloud load balancer in front of the masters' },
};

const grown: Readonly<Record<Front, Localized>> = {
  pair: { en: 'Expand to three masters, with two load balancers and a VIP in front of them' },
  onMasters: { en: 'Expand to three masters, each with a load balancer, and share one VIP' },
  kubeVip: { en: 'Expand to three masters and run kube-vip on them' },
  external: {
    en: 'Expand to three masters, with your company’s own load balancer in front of them',
  },
  nodeProxy: { en: 'Expand to three masters, with a proxy on each node in front of them' },
  cloud: { en: 'Expand to three masters, with a cloud load balancer in front of them' },
};

const texts = localizedTexts({
  vip: 'Share a VIP between {names}',
  partner: 'Add a second load balancer and share a VIP between it and {names}',
});

/** Whether VRRP works. Public clouds deliver nothing to an address that a host merely claims. */
function hasVrrp({ topology }: TopologyIndex): boolean {
  return !isCloud(topology.cluster.environment);
}

/**
 * Adds load balancing in front of masters that have none. If there are fewer than three masters,
 * the same step also adds the missing ones.
 */
export function* loadBalancing(index: TopologyIndex): Iterable<Candidate> {
  const { length } = index.controlPlanes;
  if (length === 0 || length > mostTouched || hasLoadBalancing(index)) return;
  const choices = (hasVrrp(index) ? fronts : (['cloud'] as const)).filter(
    (front) => front !== 'nodeProxy' || index.workers.length > 0,
  );
  for (const front of choices) {
    if (length > 1) {
      const draft = new Draft(index);
      addFront(draft, front);
      yield* fromDraft(draft, `front:${front}`, `front:${front}`, before[front]);
    }
    const [cluster, ...others] = index.topology.etcdClusters;
    if (cluster?.placement !== 'stacked' || others.length > 0) continue;
    const missing = 3 - votersOf(index, cluster).length;
    if (missing <= 0) continue;
    const draft = new Draft(index);
    for (let n = 0; n < missing; n += 1) addVoter(draft, cluster);
    addFront(draft, front);
    yield* fromDraft(draft, `grow-front:${front}`, `grow-front:${front}`, grown[front]);
  }
}

function addFront(draft: Draft, front: Front): void {
  switch (front) {
    case 'pair':
    case 'cloud':
      addLoadBalancing(draft);
      return;
    case 'onMasters': {
      const hosts = hostsOf(draft.index, draft.index.controlPlanes);
      const members = hosts.map(({ id }) => addTo(draft, id, 'load-balancer'));
      if (vipEndpoints(draft.index).length === 0) addVip(draft, members);
      return;
    }
    case 'external':
      pointClientsToNew(draft, draft.create({ type: 'add-endpoint', kind: 'external-lb' }));
      return;
    case 'nodeProxy':
      draft.create({ type: 'add-endpoint', kind: 'node-proxy' });
      return;
    case 'kubeVip': {
      const address = freeAddressBeside(
        draft.index,
        hostsOf(draft.index, draft.index.controlPlanes),
      );
      const id = draft.create({ type: 'add-endpoint', kind: 'kube-vip' });
      if (address !== undefined) draft.patch('endpoints', id, { address });
      pointClientsToNew(draft, id);
    }
  }
}

/** Adds a VIP to load balancers without an endpoint. A single one also gets a partner. */
export function* shareVip(index: TopologyIndex): Iterable<Candidate> {
  if (!hasVrrp(index) || vipEndpoints(index).length > 0) return;
  const alone = loadBalancerGroups(index).flatMap(({ endpoint, members }) =>
    endpoint === undefined ? members : [],
  );
  if (alone.length === 0 || alone.length > mostTouched) return;
  const draft = new Draft(index);
  const members = alone.map(({ id }) => id);
  if (alone.length === 1) members.push(addLoadBalancer(draft));
  addVip(draft, members);
  const text = alone.length === 1 ? texts.partner : texts.vip;
  yield* fromDraft(draft, 'share-vip', 'share-vip', text, { names: nameList(alone) });
}
