import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Command } from '../../design/commands/command.ts';
import { tryPlan } from '../../design/commands/definition.ts';
import { planRetypedNetwork } from '../../design/commands/elements/move-network.ts';
import { planHostMove, planTypedAddress } from '../../design/commands/series/typed-address.ts';
import {
  groupsWithoutNetwork,
  missingNetworksOf,
  planConfirmNetwork,
  planTypedNetwork,
  realNetworksOf,
} from '../../design/commands/series/typed-network.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { parseCidr } from '../../design/model/network/ip.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { answerFirstQuestion, conditionalVerdictText } from '../../testing/verdict/open-verdict.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { typeAddress } from '../../testing/designs/sketch.ts';
import { inEnglish } from '../../testing/verdict/tell-scenario.ts';
import { topology } from '../../testing/topology-builder.ts';
import { judge } from '../judge/judge.ts';
import { questionOf } from './questions.ts';
import { templateById } from '../../design/model/templates/registry.ts';

/** Only the first `addressed` hosts have an address, each in its own network. */
const sketch = (zones: number, addressed: number, vip: string) =>
  topology()
    .zones(zones)
    .loadBalancers(2)
    .stacked(3)
    .vip(vip)
    .with(({ hosts }) => {
      for (const [at, host] of hosts.entries())
        host.addresses = at < addressed ? [`10.42.${17 + 16 * at}.5`] : [];
    })
    .build();

interface Step {
  readonly action: 'address' | 'prefix' | 'network' | 'retype' | 'confirm' | 'answer' | 'drag';
  readonly choice: number;
  readonly third: number;
  readonly length: number;
}

const anyStep: fc.Arbitrary<Step> = fc.record({
  action: fc.constantFrom('address', 'prefix', 'network', 'retype', 'confirm', 'answer', 'drag'),
  choice: fc.nat(200),
  third: fc.constantFrom(16, 17, 18, 33, 71, 200),
  length: fc.constantFrom(20, 23, 24, 26),
});

/** The network that the user types or the label that they press, followed by the edits. */
function planStep(
  index: TopologyIndex,
  { action, choice, third, length }: Step,
): readonly [seen: string, ...Command[]] | undefined {
  const pick = <Item>(items: readonly Item[]): Item | undefined => items[choice % items.length];
  const { hosts, endpoints, failureDomains } = index.topology;
  const address = `10.42.${third}.${10 + (choice % 40)}`;
  const cidr = parseCidr(`${address}/${length}`)!.text;
  const { id } = pick([...hosts, ...endpoints])!;
  switch (action) {
    case 'address':
      return ['', planTypedAddress(index, id, address)];
    case 'prefix':
      return [cidr, planTypedAddress(index, id, `${address}/${length}`)];
    case 'drag':
      return ['', planHostMove(index, pick(hosts)!.id, pick(failureDomains)?.id)];
    case 'network': {
      const group = pick(groupsWithoutNetwork(index));
      return group && [cidr, planTypedNetwork(index, group, cidr).command];
    }
    case 'retype': {
      const old = pick(realNetworksOf(index));
      return old && [cidr, planRetypedNetwork(index, old.cidr, cidr).command];
    }
    case 'confirm': {
      const missing = pick([...missingNetworksOf(index)]);
      return missing === undefined ? undefined : [missing, planConfirmNetwork(index, missing)!];
    }
    case 'answer': {
      const answer = pick(
        judge(index).facts.flatMap((fact) => questionOf(index, fact)?.answers ?? []),
      );
      return answer && [inEnglish(answer.label), ...answer.commands];
    }
  }
}

it('stores no network that the user did not type or see on the button', async () => {
  // All actions but `address` and `drag` can store a network.
  const stored = countCases(5);
  const starts = fc.oneof(
    fc
      .tuple(fc.constantFrom(1, 3), fc.nat(5), fc.constantFrom('', '10.42.17.9', '10.42.71.9'))
      .map((each) => sketch(...each)),
    fc
      .constantFrom('stacked', 'stacked-3-zones', 'lb-on-masters', 'cloud-3-zones')
      .map((id) => templateById(id)!.build()),
  );
  await fc.assert(
    fc.property(starts, fc.array(anyStep, { minLength: 6, maxLength: 8 }), (start, steps) => {
      let design = start;
      for (const step of steps) {
        const index = indexTopology(design);
        const [seen, ...commands] = tryPlan(() => planStep(index, step)).plan ?? [''];
        const old = new Set(['', ...design.network.hostSubnets.map(({ cidr }) => cidr)]);
        design = runCommands(design, ...commands);
        for (const { cidr, stretched } of design.network.hostSubnets.filter(
          (each) => !old.has(each.cidr),
        )) {
          stored(step.action);
          expect(seen).toContain(cidr);
          expect(stretched).toBe(false);
        }
      }
    }),
    { numRuns: 300 },
  );
});

it.each([1, 3])(
  'asks about a mistyped VIP as soon as one holder has an address: %i zones',
  (zones) => {
    const typed = typeAddress(sketch(zones, 0, '10.42.71.10'), 'host-lb1', '10.42.17.5');
    const design = zones === 1 ? typed : answerFirstQuestion(typed, 'Same VLAN').after;
    expect(conditionalVerdictText(design)).toContain(
      'unless 10.42.71.10 is on the same subnet as lb-1',
    );
    const { after } = answerFirstQuestion(design, 'No, the hosts are in 10.42.17.0/24');
    expect(after.network.hostSubnets).toMatchObject([{ cidr: '10.42.17.0/24' }]);
    expect(judge(indexTopology(after)).colour).toBe('red');
  },
);

it.each([
  [
    'with prefixes',
    ['10.41.1.5/24', '10.41.1.6/24', '10.41.1.11/24', '10.41.2.11/24', '10.41.3.11/24'],
  ],
  [
    'within one /24',
    ['10.41.1.5/26', '10.41.1.6/26', '10.41.1.11/26', '10.41.1.71/26', '10.41.1.141/26'],
  ],
  ['in the example network', ['10.0.0.5', '10.0.0.6', '10.0.0.7', '10.0.1.7', '10.0.2.7']],
])('takes no typed network of a routed site for stretched: %s', (_, addresses) => {
  const design = ['lb-1', 'lb-2', 'master-1', 'master-2', 'master-3'].reduce(
    (each, name, at) => typeAddress(each, `host-${name}`, addresses[at]!),
    templateById('stacked-3-zones')!.build(),
  );
  const answered = ['Same VLAN', 'Routed (layer 3)'].map(
    (label) => answerFirstQuestion(design, label).after,
  );
  expect([design, ...answered].map((each) => judge(indexTopology(each)).colour)).toEqual([
    'amber',
    'green',
    'red',
  ]);
});
