import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { DesignDraft } from '../../design/commands/draft.ts';
import { networksInUse, planNetworkMove } from '../../design/commands/elements/move-network.ts';
import { growLayer } from '../../design/commands/layers/grow.ts';
import { removeWithHosts } from '../../design/commands/layers/shrink.ts';
import { hostsOf } from '../../design/graph/domains.ts';
import { parseTopology } from '../../design/model/parsing/parse-topology.ts';
import { hasOwnName } from '../../design/model/provenance/suggested-names.ts';
import { hasAddress, hasHolders } from '../../design/model/schema/endpoint-traits.ts';
import type { Topology } from '../../design/model/topology.ts';
import { sameValue } from '../../design/model/utils/same-value.ts';
import { optionsOfChooser, SwitchingUser } from '../../testing/edits/switching-user.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { ordinaryDesign } from '../../testing/generators/ordinary-design.ts';
import { explainScenario } from '../../verdict/analysis/scenario/explain-scenario.ts';
import { isPlaceholderIn } from '../../testing/designs/placeholders.ts';

const pick = <Each>(list: readonly Each[], n: number): Each => list[n % list.length]!;

/** Edits between two switches. `n` picks the element or the value. */
const edits: Readonly<Record<string, (draft: DesignDraft, n: number) => unknown>> = {
  rename: (draft, n) =>
    draft.run({
      type: 'rename',
      id: pick(draft.index.controlPlanes, n).host,
      name: `typed-${draft.index.hosts.size}-${n}`,
    }),
  addMaster: (draft) => growLayer(draft, 'control-plane'),
  addWorker: (draft) => growLayer(draft, 'worker'),
  deleteHost: (draft, n) =>
    draft.index.controlPlanes.length > 2 &&
    draft.run({ type: 'remove', ids: [pick(draft.index.topology.hosts, n).id] }),
  deleteBalancers: (draft) => removeWithHosts(draft, draft.index.loadBalancers),
  moveHost: (draft, n) => {
    const { hosts, failureDomains } = draft.index.topology;
    if (failureDomains.length > 0)
      draft.run({
        type: 'move-host',
        host: pick(hosts, n).id,
        failureDomain: pick(failureDomains.slice(-3), n).id,
      });
  },
  addZones: (draft) => {
    for (const { host } of draft.index.controlPlanes)
      draft.patch('hosts', host, {
        failureDomain: draft.create({ type: 'add-failure-domain', kind: 'zone' }),
      });
  },
  deleteZone: (draft, n) =>
    draft.index.domains.size > 0 &&
    draft.run({ type: 'remove', ids: [pick(draft.index.topology.failureDomains, n).id] }),
  renumberHost: (draft, n) => {
    const { hosts } = draft.index.topology;
    const address = pick(hosts, n).addresses[0]?.replace(/\d+$/, String(10 + n)) ?? '';
    if (address && !JSON.stringify(draft.index.topology).includes(`"${address}"`))
      draft.patch('hosts', pick(hosts, n).id, { addresses: [address] });
  },
  moveSubnet: (draft, n) => {
    const [{ cidr }] = networksInUse(draft.index) as [{ cidr: string; declared: boolean }];
    if (cidr !== `10.77.${n}.0/24`)
      draft.run(planNetworkMove(draft.index, cidr, `10.77.${n}.0/24`).command);
  },
  apiAddress: (draft, n) => {
    const [endpoint] = draft.index.topology.endpoints;
    if (hasHolders(endpoint))
      draft.patch('endpoints', endpoint.id, {
        address: endpoint.address.replace(/\d+$/, String(200 + n)),
      });
  },
  apiName: (draft, n) =>
    draft.run({
      type: 'update-settings',
      part: 'cluster',
      patch: { endpoint: `api${n}.corp.test` },
    }),
  maxConnections: (draft, n) => {
    for (const { id } of draft.index.loadBalancers)
      draft.patch('components', id, { maxConnections: 9000 + n });
  },
};

const tours = fc.record({
  start: ordinaryDesign.filter(({ hosts }) => hosts.length < 30),
  chooser: fc.constantFrom('front', 'front', 'placement'),
  other: fc.nat(20),
  steps: fc.array(fc.tuple(fc.constantFrom(...Object.keys(edits)), fc.nat(20)), {
    minLength: 1,
    maxLength: 5,
  }),
});
type Tour = typeof tours extends fc.Arbitrary<infer Each> ? Each : never;

const addressesOf = ({ hosts, endpoints }: Topology): string[] =>
  [
    ...hosts.flatMap(({ addresses }) => addresses),
    ...endpoints.filter(hasAddress).map(({ address }) => address),
  ].filter(Boolean);
const typedIn = (design: Topology): string[] =>
  addressesOf(design).filter((each) => !isPlaceholderIn(design, each));
const doublesIn = (design: Topology): number => {
  const values = [...addressesOf(design), ...design.hosts.map(({ name }) => name)];
  return values.length - new Set(values).size;
};
const isUp = ({ index }: SwitchingUser): boolean =>
  explainScenario(index, { failed: [] }).api === 'available';

/** Leaves an option, edits, and returns. Gives the promises that this breaks, or undefined if it cannot return. */
function brokenPromises({ start, chooser, other, steps }: Tour): string[] | undefined {
  const user = new SwitchingUser(start);
  const option = user.option(chooser)!;
  user.choose(
    chooser,
    pick(
      optionsOfChooser[chooser].filter((each) => each !== option),
      other,
    ),
  );
  const displaced = start.hosts.filter(({ name }) => user.host(name) === undefined);
  for (const [name, n] of steps) user.edit((draft) => edits[name]!(draft, n));
  if (user.option(chooser) === option || user.option(chooser) === undefined) return undefined;
  const before = user.index;
  const ordinary = new SwitchingUser(user.design);
  ordinary.choose(chooser, option);
  const said = user.choose(chooser, option).join('. ');
  const [now, usual] = [user.design, ordinary.design];
  const did = (...names: string[]): boolean => steps.some(([name]) => names.includes(name));
  const layerOf = ({ index }: SwitchingUser) =>
    hostsOf(index, chooser === 'front' ? index.loadBalancers : index.etcdMembers);
  const spreadOf = (each: SwitchingUser): number =>
    new Set(layerOf(each).flatMap(({ failureDomain }) => failureDomain ?? [])).size;
  const address = String(usual.endpoints[0]?.['address'] ?? '');
  // After a host was deleted, a new one can get its name as a suggestion.
  const returned = displaced.flatMap((old) =>
    user.host(old.name) && !(did('deleteHost') && !hasOwnName(user.host(old.name)))
      ? [[old, user.host(old.name)] as const]
      : [],
  );
  const numberOf = ({ addresses: [first = ''] }: { addresses: string[] }) => first.split('.')[3];
  const isResized = did('addMaster', 'deleteHost');
  const promises = {
    'is valid': parseTopology(now).ok && user.option(chooser) === ordinary.option(chooser),
    'keeps the typed API address':
      address === '' ||
      isPlaceholderIn(usual, address) ||
      now.endpoints[0]?.['address'] === address,
    'keeps the API name': !did('apiName') || now.cluster.endpoint === usual.cluster.endpoint,
    'keeps each host that has a typed address': before.topology.hosts.every(
      (host) =>
        !usual.hosts.includes(host) ||
        isPlaceholderIn(before.topology, host.addresses[0] ?? '') ||
        now.hosts.some((each) => sameValue(each, host)),
    ),
    'keeps a setting of the load balancers':
      before.loadBalancers[0]?.maxConnections === undefined ||
      user.index.loadBalancers.every(
        ({ maxConnections }) => maxConnections === before.loadBalancers[0]!.maxConnections,
      ),
    'keeps a later number of members':
      chooser === 'front' ||
      !isResized ||
      before.controlPlanes.length ===
        start.components.filter(({ kind }) => kind === 'control-plane').length ||
      user.index.etcdMembers.length <= Math.max(ordinary.index.etcdMembers.length, 0),
    'uses new zones':
      !did('addZones') ||
      did('moveHost', 'deleteZone', 'deleteHost') ||
      spreadOf(user) >= Math.min(spreadOf(ordinary), layerOf(user).length),
    'brings the hosts back': isResized || returned.length === displaced.length,
    'brings their numbers back':
      did('renumberHost') ||
      (did('moveSubnet') && did('addMaster', 'addWorker')) ||
      returned.every(([old, host]) => numberOf(old) === numberOf(host)),
    'brings their locations back':
      did('addZones', 'moveHost', 'deleteZone') ||
      isResized ||
      returned.every(([old, host]) => old.failureDomain === host.failureDomain),
    'says each new address': returned.every(
      ([old, host]) =>
        sameValue(old.addresses, host.addresses) ||
        (did('moveSubnet') && numberOf(old) === numberOf(host)) ||
        said.includes('Suggests a new'),
    ),
    'stays in the present network':
      !did('moveSubnet') || !addressesOf(now).some((each) => each.startsWith('10.0.0.')),
    'passes no guess as typed': typedIn(now).every((each) =>
      user.past.some((design) =>
        // A typed address moves with its subnet, also while its host is away.
        typedIn(design).some(
          (old) => old === each || (did('moveSubnet') && old.split('.')[3] === each.split('.')[3]),
        ),
      ),
    ),
    'doubles nothing': doublesIn(now) <= doublesIn(usual),
    'leaves no empty host':
      now.hosts.filter(({ id }) => !user.index.componentsOnHost.has(id)).length === 0,
    'serves the API': isUp(user) || !isUp(ordinary),
  };
  return Object.entries(promises).flatMap(([promise, holds]) => (holds ? [] : promise));
}

it('keeps what the design has, and brings back the rest, after any edits', async () => {
  const reached = countCases();
  await fc.assert(
    fc.property(tours, (tour) => {
      const broken = brokenPromises(tour);
      fc.pre(broken !== undefined);
      expect(broken).toEqual([]);
      reached(tour);
    }),
  );
});
