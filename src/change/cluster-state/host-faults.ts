import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { faultTexts } from '../../design/model/provenance/faults.ts';
import { message, type Localized, type Message } from '../../design/model/message.ts';
import type { Host, Topology } from '../../design/model/topology.ts';

// The note for a fault that an import found on a host. The plan assumes that fault in every step,
// even if the target design lacks it.

const staysFailed: Localized = {
  en: 'Every step of the plan takes this failure into account. {fault}',
};

export function hostsWithFaults({ hosts }: Topology, dead: ReadonlySet<string>): readonly Host[] {
  return hosts.filter(({ id, faults = [] }) => faults.length > 0 && !dead.has(id));
}

export function withImportedHostFaults(
  failed: readonly Host[],
  index: TopologyIndex,
): TopologyIndex {
  if (failed.length === 0) return index;
  const hosts = index.topology.hosts.map((host) => {
    const faults = failed.find(({ id }) => id === host.id)?.faults;
    return faults === undefined ? host : { ...host, faults };
  });
  return indexTopology({ ...index.topology, hosts });
}

export function hostFaultNotes(failed: readonly Host[]): Message[] {
  return failed.flatMap(({ name: element, faults = [] }) =>
    faults.map(({ kind, place, about = '' }) =>
      message(staysFailed, { fault: message(faultTexts[kind], { element, place, about }) }),
    ),
  );
}

/**
 * Clears the imported `faults` of target hosts that have the name of a lost host, because they are
 * its new replacements.
 */
export function withHealthyReplacements(
  from: Topology,
  to: Topology,
  dead: readonly string[] = [],
): Topology {
  const lost = new Set(from.hosts.flatMap(({ id, name }) => (dead.includes(id) ? [name] : [])));
  const isSuccessor = ({ name, faults }: Host): boolean => faults !== undefined && lost.has(name);
  return to.hosts.some(isSuccessor)
    ? {
        ...to,
        hosts: to.hosts.map((host) => (isSuccessor(host) ? { ...host, faults: undefined } : host)),
      }
    : to;
}
