import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { arbitraryTopology } from '../../testing/generators/arbitrary-topology.ts';
import { topology } from '../../testing/topology-builder.ts';
import { applyCommand } from '../commands/apply.ts';
import type { Command } from '../commands/command.ts';
import { renderMessage } from '../model/message.ts';
import { parseTopology } from '../model/parsing/parse-topology.ts';
import { elementCollections, type Topology } from '../model/topology.ts';
import { describeDiff } from './describe-diff.ts';
import { oneLineChangeText, diffReport } from '../../report/diff-report.ts';
import { diffSummary } from './diff-summary.ts';
import { diffTopologies, isEmptyDiff, type TopologyDiff } from './diff-topologies.ts';
import { mapPlaceholderOwners, withPlaceholders } from '../model/provenance/placeholders.ts';
import { sameValue } from '../model/utils/same-value.ts';
import { withRemovedElements } from './union.ts';

const design = (): Topology =>
  topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').build();

function applyAll(document: Topology, ...commands: Command[]): Topology {
  return commands.reduce((before, command) => {
    const result = applyCommand(before, command);
    if (!result.ok) throw new Error(renderMessage(result.reason, 'en'));
    return result.topology;
  }, document);
}

const diffLines = (before: Topology, after: Topology, language: 'en' | 'zh' = 'en'): string[] =>
  describeDiff(diffTopologies(before, after), before, after).map(
    (told) => `${told.change} ${renderMessage(oneLineChangeText(told), language)}`,
  );

/** The second document, built from the first one and the differences. */
function applyDiff(before: Topology, diff: TopologyDiff): Map<string, unknown> {
  const found = new Map<string, unknown>();
  for (const collection of elementCollections) {
    for (const element of before[collection]) found.set(`${collection} ${element.id}`, element);
  }
  for (const { collection, id, change, before: old, after, place, fields } of diff.elements) {
    const key = `${collection} ${id}`;
    // A reused id is first added, and then removed with its earlier element.
    if (change === 'removed') {
      if (found.get(key) === old) found.delete(key);
    } else if (change === 'added') found.set(key, after);
    else {
      const element = { ...(found.get(key) as Record<string, unknown>) };
      for (const field of fields) element[field.field] = field.after;
      const placeField = { failureDomains: 'parent', hosts: 'failureDomain', components: 'host' };
      if (place !== null) {
        element[placeField[collection as keyof typeof placeField]] = place.to ?? undefined;
      }
      found.set(key, element);
    }
  }
  return found;
}

it('names faults of imported files by their place', () => {
  const faults = [{ kind: 'masters-down', place: 'lb1/haproxy.cfg:12' }];
  const patch = { type: 'update-element', collection: 'components', id: 'lb1' } as const;
  const faulty = applyAll(design(), { ...patch, patch: { faults } });
  expect(diffLines(faulty, design())).toEqual([
    'changed load balancer lb-1: Problems in imported files: lb1/haproxy.cfg:12 → none',
  ]);
});

describe('diffTopologies', () => {
  it('finds added, removed, moved, changed and repositioned elements', () => {
    const before = design();
    const after = applyAll(
      before,
      { type: 'add-failure-domain', kind: 'zone', name: 'zone-d' },
      { type: 'move-host', host: 'host-m1', failureDomain: 'zone-b' },
      { type: 'remove', ids: ['lb2', 'host-lb2'] },
      { type: 'rename', id: 'm2', name: 'queen' },
      { type: 'update-element', collection: 'components', id: 'lb1', patch: { priority: 90 } },
      { type: 'update-settings', part: 'cluster', patch: { kubernetesVersion: '1.33' } },
      { type: 'add-scenario', name: 'One', steps: [] },
      { type: 'set-layout', placements: { 'host-m3': { x: 5, y: 6 } } },
    );
    expect(diffLines(before, after)).toEqual([
      'added zone zone-d',
      'moved host master-1: from zone zone-a to zone zone-b',
      'removed host lb-2',
      'changed master queen: Name: master-2 → queen',
      'changed load balancer lb-1: VRRP priority: 110 → 90',
      'removed load balancer lb-2',
      'changed VIP vip: Held by: lb-1, lb-2 → lb-1',
      'removed link lb-2 → master-1',
      'removed link lb-2 → master-2',
      'removed link lb-2 → master-3',
      expect.stringMatching(/^changed cluster settings: Kubernetes version: .* → 1\.33$/),
      'added scenario One',
    ]);
    const diff = diffTopologies(before, after);
    expect(diff.drawnElsewhere).toContain('host-m3');
    const told = describeDiff(diff, before, after);
    expect(renderMessage(diffSummary(told, 1), 'en')).toBe(
      '2 added, 5 removed, 1 moved, 4 changed, 1 moved on the canvas',
    );
    expect(diffLines(before, after, 'zh')[1]).toBe(
      'moved 主机 master-1：由可用区 zone-a 移到可用区 zone-b',
    );
    expect(
      diffReport(
        { before, after, diff: diffTopologies(before, after) },
        { a: 'old', b: 'new' },
        'en',
      ),
    ).toContain('## Moved\n\n- host master-1: from zone zone-a to zone zone-b');
  });

  it('treats an id in another list as a new element, and a new kind as a change', () => {
    const before = topology().host('a').build();
    const after = structuredClone(before);
    after.components.push({ kind: 'worker', id: 'host-a', host: 'x', name: 'a' });
    after.hosts = [];
    expect(diffTopologies(before, after).elements.map(({ change }) => change)).toEqual([
      'removed',
      'added',
    ]);
  });

  it('finds nothing in equal designs, in any order of keys and lists', async () => {
    await fc.assert(
      fc.property(arbitraryTopology(), (document) => {
        expect(isEmptyDiff(diffTopologies(document, structuredClone(document)))).toBe(true);
        const turned = structuredClone(document);
        for (const collection of elementCollections) turned[collection].reverse();
        turned.hosts = turned.hosts.map(
          (host) => Object.fromEntries(Object.entries(host).toReversed()) as typeof host,
        );
        expect(diffTopologies(document, turned).elements).toEqual([]);
      }),
    );
  });

  it('is symmetrical, and converts one design into the other', async () => {
    const opposite = { added: 'removed', removed: 'added', moved: 'moved', changed: 'changed' };
    await fc.assert(
      fc.property(arbitraryTopology(), arbitraryTopology(), (a, b) => {
        const [there, back] = [diffTopologies(a, b), diffTopologies(b, a)];
        const returned = new Map(
          back.elements.map((each) => [`${each.collection} ${each.id} ${each.change}`, each]),
        );
        expect(returned.size).toBe(there.elements.length);
        for (const each of there.elements) {
          const other = returned.get(`${each.collection} ${each.id} ${opposite[each.change]}`);
          expect(other?.change).toBe(opposite[each.change]);
          expect([other?.before, other?.after]).toEqual([each.after, each.before]);
          expect([other?.place?.from, other?.place?.to]).toEqual([
            each.place?.to,
            each.place?.from,
          ]);
        }
        // An element's changes omit its `placeholders`, which the settings report.
        const plainOf = (each: Topology) =>
          mapPlaceholderOwners(each, (owner) => withPlaceholders(owner, () => false));
        const [from, to] = [plainOf(a), plainOf(b)];
        const made = applyDiff(from, diffTopologies(from, to));
        const wanted = applyDiff(to, diffTopologies(to, to));
        expect([...made.keys()].toSorted()).toEqual([...wanted.keys()].toSorted());
        for (const [id, element] of wanted) expect(sameValue(made.get(id), element)).toBe(true);
      }),
    );
  });
});

describe('withRemovedElements', () => {
  it('contains elements of only the first design, and former members of a VIP', () => {
    const before = design();
    const after = applyAll(before, { type: 'remove', ids: ['lb2', 'host-lb2'] });
    const union = withRemovedElements(before, after, diffTopologies(before, after));
    expect(union.hosts.map(({ id }) => id)).toContain('host-lb2');
    expect(union.endpoints).toMatchObject([{ id: 'vip', members: ['lb1', 'lb2'] }]);
    expect(union.links).toHaveLength(before.links.length);
    expect(withRemovedElements(after, after, diffTopologies(after, after))).toBe(after);
  });

  it('is always valid and contains all of the second design', async () => {
    let ghosts = 0;
    await fc.assert(
      fc.property(arbitraryTopology(), arbitraryTopology(), (a, b) => {
        const union = withRemovedElements(a, b, diffTopologies(a, b));
        expect(parseTopology(JSON.parse(JSON.stringify(union))).ok).toBe(true);
        for (const collection of elementCollections) {
          const ids = union[collection].map(({ id }) => id);
          expect(ids.slice(0, b[collection].length)).toEqual(b[collection].map(({ id }) => id));
          ghosts += ids.length - b[collection].length;
        }
      }),
    );
    expect(ghosts).toBeGreaterThan(60);
  });
});

it('names each kubeadm setting that differs', () => {
  const kept = (imageRepository: string, apiServer: object): Topology => {
    const document = design();
    document.cluster.kubeadm = { ClusterConfiguration: { imageRepository, apiServer, proxy: {} } };
    return document;
  };
  const before = kept('a.example.com', {
    certSANs: ['x', 'y'],
    extraVolumes: [{ name: 'a', readOnly: true }, { name: 'b' }],
  });
  expect(diffLines(before, kept('b.example.com', { certSANs: ['x'] }))).toEqual([
    'changed cluster settings: imageRepository: a.example.com → b.example.com; apiServer.certSANs: x, y → x; apiServer.extraVolumes: name a, readOnly true; name b → none',
  ]);
  expect(diffLines(before, before)).toEqual([]);
});

it('describes flags and round-trip times without the syntax of JSON', () => {
  const before = topology().zones(2).stacked(3).build();
  const after = structuredClone(before);
  const [one, other] = after.failureDomains;
  after.network.roundTripTimes = [{ from: one!.id, to: other!.id, milliseconds: 1 }];
  after.cluster.featureGates = { Some: false };
  after.etcdClusters[0]!.options = [{ name: 'pre-vote', value: 'false' }];
  const lines = describeDiff(diffTopologies(before, after), before, after).map((each) =>
    renderMessage(oneLineChangeText(each), 'en'),
  );
  expect(lines.join('\n')).toMatch(/none → --pre-vote=false$/m);
  expect(lines.join('\n')).toContain(`→ ${one!.name} – ${other!.name} 1 ms`);
  expect(lines.join('\n')).toContain('→ Some=false');
});

it('does not show a profile as the goal of a design that has its own', () => {
  const [before, after] = [design(), design()];
  before.checks.profile = 'multi-zone';
  Object.assign(after.checks, { profile: 'production', goal: { hosts: 2, zones: 0 } });
  expect(diffLines(before, after)[0]).toContain('or zone → its own goal (profile production)');
});

it('tells a missing choice from the choice “none”', () => {
  const before = applyAll(design(), { type: 'add-endpoint', kind: 'external-lb' });
  const after = structuredClone(before);
  Object.assign(after.endpoints.at(-1)!, { siteFailover: 'routing' });
  expect(diffLines(before, after)[0]).toContain('Failover between sites: not set → By BGP');
});
