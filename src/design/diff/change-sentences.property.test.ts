import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { arbitraryDesign } from '../../testing/generators/arbitrary-design.ts';
import { arbitraryTopology } from '../../testing/generators/arbitrary-topology.ts';
import { renderMessage, verbatim } from '../model/message.ts';
import type { Topology } from '../model/topology.ts';
import { changeSentences } from './change-sentences.ts';
import { describeChanges } from './describe-changes.ts';
import { describeDiff } from './describe-diff.ts';
import { diffTopologies } from './diff-topologies.ts';
import { listChanges } from './list-changes.ts';

/** Adds the settings that are stored as objects, which the generators seldom make. */
function withObjects(design: Topology, isSet: boolean): Topology {
  if (!isSet) return design;
  const { network, checks, cluster, failureDomains, hosts } = design;
  const [failureDomain, element] = [failureDomains[0]?.id, hosts[0]?.id];
  return {
    ...design,
    cluster: { ...cluster, featureGates: { NodeSwap: true } },
    network: {
      ...network,
      hostSubnets: [{ cidr: '10.9.0.0/24', stretched: true, failureDomain }],
      firewalls: failureDomain ? [{ failureDomain, allow: ['6443'] }] : [],
    },
    checks: {
      ...checks,
      goal: { hosts: 1, zones: 1, hostToo: true },
      unknown: [{ fact: 'load-balancers' }, { fact: 'address', element }],
      waivers: [{ rule: 'etcd/no-backup', element, severity: 'off', reason: 'A test' }],
    },
  };
}

const design = fc
  .tuple(fc.oneof(arbitraryDesign, arbitraryTopology()), fc.boolean())
  .map(([made, isSet]) => withObjects(made, isSet));

/** The keys of all objects in a value. */
const keysOf = (value: unknown): string[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, each]) => [key, ...keysOf(each)])
    : [];

it('describes changes for people with a verb, and without stored fields', async () => {
  const property = fc.property(design, design, (before, after) => {
    const changes = listChanges(before, after);
    const sentences = changeSentences(changes, before, after).map((each) =>
      renderMessage(each, 'en'),
    );
    for (const sentence of sentences)
      expect(sentence).toMatch(/^(?:Added|Removed|Moved|Set|Cleared|Renamed|Changed) /);
    const others = [
      ...describeChanges(changes, before, after).flatMap(({ values }) =>
        values.flatMap((value) => [value.before, value.after]),
      ),
      ...describeDiff(diffTopologies(before, after), before, after).flatMap((each) => each.details),
    ];
    const text = [...sentences, renderMessage(verbatim(others), 'en')].join('\n');
    // Flags and feature gates keep the syntax of Kubernetes: `--name=value`, `Gate=true`.
    const assigned = text.match(/(?<![\w-])[a-z]\w*(?==)/g) ?? [];
    const gates = keysOf([before, after].map(({ cluster }) => cluster.featureGates));
    const stored = new Set(keysOf([before, after])).difference(new Set(gates));
    // The generators also put `host=` into names and descriptions.
    const typed = JSON.stringify([before, after]);
    expect(assigned.filter((word) => stored.has(word) && !typed.includes(`${word}=`))).toEqual([]);
    expect(text).not.toMatch(/\[object |\bundefined\b/);
  });
  await fc.assert(property, { numRuns: 40, endOnFailure: true });
});
