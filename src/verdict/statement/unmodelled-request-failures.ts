import { endpointTargetOf } from '../../design/graph/endpoint-target.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { isWaived } from '../../design/model/waivers.ts';
import { hasFault } from '../../design/model/faults.ts';
import { canonicalIp } from '../../design/model/ip.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { faultyElements } from '../conditions/imported-faults.ts';
import { foreignAdvertiseAddress } from '../conditions/masters.ts';
import type { Stop } from '../conditions/stops.ts';

const texts = localizedTexts({
  certificate: 'Clients get an x509 error from each master whose certificate lacks the VIP',
  advertised: 'Some requests for logs and exec fail, because all masters advertise one address',
});

interface Failing {
  readonly note: Message;
  readonly cause: Pick<Stop, 'rule' | 'about'>;
}

/**
 * Returns notes on requests that fail although every part runs, such as x509 errors. The failure
 * analysis does not model these.
 */
export function unmodelledRequestFailures(index: TopologyIndex): Failing[] {
  const { cluster, checks } = index.topology;
  const usesName = Boolean(cluster.endpoint) && canonicalIp(cluster.endpoint) === undefined;
  const uncertified = faultyElements(index).filter(
    (each) =>
      !usesName && hasFault(each, 'not-in-certificate') && each.id === endpointTargetOf(index)?.id,
  );
  return [
    ...uncertified.map(({ id }) => ({
      note: message(texts.certificate),
      cause: { rule: 'lb/imported-fault', about: id },
    })),
    ...foreignAdvertiseAddress(index).map(() => ({
      note: message(texts.advertised),
      cause: { rule: 'control-plane/bind-address', about: 'cluster' },
    })),
  ].filter(({ cause }) => !isWaived(checks.waivers, cause.rule, cause.about));
}
