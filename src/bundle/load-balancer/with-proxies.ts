import type { DesignDraft } from '../../design/commands/draft.ts';
import { conflictingListener } from '../../design/graph/listeners.ts';
import { controlPlaneBackendsOf } from '../../design/graph/topology-index.ts';
import { fallbackHealthCheck } from '../../design/model/control-plane/installer.ts';
import { hasProxy } from '../../design/model/load-balancing/load-balancer-settings.ts';
import { message, type Localized, type Message } from '../../design/model/message.ts';

const replaced: Localized = {
  en: 'keepalived runs without a proxy on {names}. These files add HAProxy there, on port {port}.',
};

/** The port that kubeadm's guide uses for a load balancer on a master. */
const besideMaster = 8443;

/**
 * Adds HAProxy to load balancers that run only keepalived, because Quorate writes no files for
 * those. Returns a message about the change.
 */
export function addMissingHaproxy(draft: DesignDraft): Message[] {
  const { loadBalancers, controlPlanes, vipsOf } = draft.index;
  const bare = loadBalancers.filter((each) => !hasProxy(each));
  const [first] = bare;
  if (first === undefined) return [];
  const isTaken = bare.some(
    (each) => conflictingListener(draft.index, each, first.port) !== undefined,
  );
  const port = isTaken ? besideMaster : first.port;
  const { healthCheck = 'readyz' } = fallbackHealthCheck(draft.index.topology.cluster);
  for (const { id, software } of bare) {
    const unset = { checkInterval: undefined, checkFall: undefined, faults: undefined };
    draft.patch('components', id, { ...unset, software: 'haproxy', healthCheck, port });
    for (const vip of vipsOf.get(id) ?? []) {
      draft.patch('endpoints', vip.id, { check: 'load-balancer', port: undefined });
    }
    if (software === 'lvs') continue;
    const linked = controlPlaneBackendsOf(draft.index, id).map(({ component }) => component.id);
    for (const { id: to } of controlPlanes) {
      if (!linked.includes(to)) draft.run({ type: 'connect', from: id, to });
    }
  }
  return [message(replaced, { names: bare.map(({ name }) => name), port: String(port) })];
}
