import type { Fault } from '../../../design/model/provenance/faults.ts';
import type { HostReference, FileLine } from '../facts.ts';
import type { Evidence } from './evidence.ts';
import { formatFileLine, type KnownHost } from './known-hosts.ts';

/**
 * Returns hosts that other files name as masters or etcd members, although the list of all nodes
 * lacks them. Deleting a node removes neither its etcd member nor its entry in a load balancer.
 */
export function hostsMissingFromNodeList(
  evidence: Evidence,
): ReadonlyMap<KnownHost, Fault<'not-a-node'>> {
  const nodes = evidence.machines.filter(({ isNode }) => isNode);
  const known = new Set(nodes.map(({ machine }) => evidence.machineOf(machine)));
  const listed: readonly (readonly (readonly [HostReference, FileLine])[])[] = [
    evidence.proxies.flatMap(({ backends }) =>
      backends.map(({ machine, at }) => [machine, at] as const),
    ),
    evidence.etcd.flatMap(({ members, at }) => members.map((member) => [member, at] as const)),
  ];
  const missing = new Map<KnownHost, Fault<'not-a-node'>>();
  for (const entries of listed) {
    const machines = entries.map(([clue, at]) => [evidence.machineOf(clue), at] as const);
    // Skips a list in which no host is a node. Some clusters register no master as a node, and an
    // external etcd has its own hosts.
    const [node] = nodes.filter(({ machine }) =>
      machines.some(([each]) => each === evidence.machineOf(machine)),
    );
    if (node === undefined) continue;
    for (const [machine, at] of machines) {
      if (known.has(machine) || missing.has(machine)) continue;
      const about = evidence.nameOf(machine, 'etcd');
      missing.set(machine, {
        kind: 'not-a-node',
        place: `${formatFileLine(at)}, ${formatFileLine(node.at)}`,
        about,
      });
    }
  }
  return missing;
}
