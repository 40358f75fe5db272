import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { message, type Localized, type Message } from '../../design/model/message.ts';

const text: Localized = { en: 'First solve the problems that the import found on {hosts}.' };

/**
 * Why a damaged cluster gets no other advice. More members would outweigh a dead one in the figures,
 * but adding the first of them raises the quorum.
 */
export function repairFirst({ topology, componentsOnHost }: TopologyIndex): Message | undefined {
  const hosts = topology.hosts
    .filter(
      ({ id, faults = [] }) =>
        faults.length > 0 && componentsOnHost.get(id)?.some(({ kind }) => kind !== 'worker'),
    )
    .map(({ name }) => name);
  return hosts.length === 0 ? undefined : message(text, { hosts });
}
