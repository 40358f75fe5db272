import { nameInText } from '../../../graph/name-of.ts';
import type { TopologyIndex } from '../../../graph/topology-index.ts';
import { answersReadyz } from '../../../model/control-plane/installer.ts';
import { hasProxy } from '../../../model/load-balancing/load-balancer-settings.ts';
import { message, type Localized } from '../../../model/message.ts';
import { mostTouched, type Offer } from '../offer.ts';

const text: Localized = {
  en: 'Make HAProxy on {names} check /readyz, so that it stops sending requests to masters that cannot reach etcd',
};

/** Replaces NGINX's passive check or a TCP check with one that also detects etcd failures. */
export function* readyzCheckOffers(index: TopologyIndex): Iterable<Offer> {
  if (answersReadyz(index.topology.cluster) !== true) return;
  const blind = index.loadBalancers.filter(
    (each) => hasProxy(each) && (each.software === 'nginx' || each.healthCheck !== 'readyz'),
  );
  if (blind.length > mostTouched) return;
  yield {
    id: 'health-check',
    label: message(text, { names: blind.map(({ id }) => nameInText(index, id)) }),
    edit: (draft) => {
      for (const { id } of blind) {
        draft.patch('components', id, { software: 'haproxy', healthCheck: 'readyz' });
      }
    },
  };
}
