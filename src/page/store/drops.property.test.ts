import fc from 'fast-check';
import { expect, it } from 'vitest';
import { applyCommand } from '../../design/commands/apply.ts';
import type { Command } from '../../design/commands/command.ts';
import { commandLabel } from '../../design/commands/describe-command.ts';
import { nextSketchStep } from '../../design/commands/layers/sketch-steps.ts';
import { switchEndpoint } from '../../design/commands/layers/switch-endpoint.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { endpointKinds } from '../../design/model/schema/endpoints.ts';
import type { Topology } from '../../design/model/topology.ts';
import { topology } from '../../testing/topology-builder.ts';
import { remedyOf } from '../../verdict/advice/remedy.ts';
import type { Diagnostic } from '../../verdict/diagnostics/diagnostic.ts';
import { checkDesign } from '../../verdict/diagnostics/run.ts';
import { sayVerdict } from '../../verdict/statement/say-verdict.ts';
import { questionOf } from '../../verdict/unknown/questions.ts';
import { afterDrops, type Drop } from './after-drops.ts';
import { paletteItems } from './place-item.ts';
import type { PaletteItem } from './session-store.ts';

const drop = fc.record({
  item: fc.oneof(
    {
      weight: 3,
      arbitrary: fc.constantFrom(...paletteItems.filter(({ make }) => make === 'component')),
    },
    { weight: 1, arbitrary: fc.constant<PaletteItem>({ make: 'failure-domain', kind: 'zone' }) },
    { weight: 1, arbitrary: fc.constantFrom(...paletteItems) },
  ),
  on: fc.option(fc.nat(30), { nil: undefined, freq: 2 }),
});

/** More clicks than any drawing needs. */
const mostClicks = 10;

/** The first button in the line. */
function mainButton(index: TopologyIndex, findings: readonly Diagnostic[]): Command | undefined {
  const step = nextSketchStep(index);
  if (step !== undefined) return step.choices[0]?.command;
  const {
    state,
    facts: [fact],
  } = sayVerdict(index);
  const remedy = state === 'depends' ? null : remedyOf(index, findings);
  const fix = remedy ?? (fact && questionOf(index, fact)?.answers[0]);
  return fix ? { type: 'batch', label: fix.label, commands: fix.commands } : undefined;
}

/** What the line said and what was clicked, if that went wrong. */
function deadEnd(start: Topology): string | undefined {
  const story: string[] = [];
  let [topology, errors] = [start, Infinity];
  for (let clicks = 0; ; clicks += 1) {
    const index = indexTopology(topology);
    const { state, sentence } = sayVerdict(index);
    const { findings } = checkDesign(index);
    const now = findings.filter(({ severity, isGap }) => severity === 'error' && !isGap);
    story.push(`${renderMessage(sentence, 'en')} (${now.map(({ rule }) => rule).join(' ')})`);
    if (now.length > errors) return story.join('\n');
    if (state === 'survives') return undefined;
    if (state !== 'sketch') errors = now.length;
    const command = mainButton(index, findings);
    const result = command && applyCommand(topology, command);
    if (command === undefined || result?.ok !== true || clicks === mostClicks) {
      return story.join('\n');
    }
    story.push(`  click ${renderMessage(commandLabel(topology, command), 'en')}`);
    ({ topology } = result);
  }
}

it('the main button leads to green after any drops, and never raises the number of errors', () => {
  fc.assert(
    fc.property(fc.array(drop, { minLength: 1, maxLength: 12 }), (drops) => {
      expect(deadEnd(afterDrops(drops))).toBeUndefined();
    }),
  );
});

it('the main button leads to green after any deletions too', () => {
  fc.assert(
    fc.property(
      fc.array(drop, { minLength: 3, maxLength: 12, size: 'max' }),
      fc.array(fc.nat(), { maxLength: 3 }),
      (drops, deletions) => {
        const left = deletions.reduce((topology, at) => {
          const all = [...topology.links, ...topology.components, ...topology.endpoints];
          const ids = all
            .slice(at % all.length)
            .slice(0, 1)
            .map(({ id }) => id);
          const result = applyCommand(topology, { type: 'remove', ids });
          return result.ok ? result.topology : topology;
        }, afterDrops(drops));
        expect(deadEnd(left)).toBeUndefined();
      },
    ),
  );
});

it('two load balancers and three masters in any order are green after one click', () => {
  const kinds = [
    'load-balancer',
    'load-balancer',
    'control-plane',
    'control-plane',
    'control-plane',
  ] as const;
  fc.assert(
    fc.property(fc.shuffledSubarray([...kinds], { minLength: 5 }), (order) => {
      const drawn = afterDrops(order.map((kind) => ({ item: { make: 'component', kind } })));
      const choices = nextSketchStep(indexTopology(drawn))?.choices ?? [];
      expect(choices).toHaveLength(2);
      for (const { command } of choices) {
        const result = applyCommand(drawn, command);
        if (!result.ok) throw new Error('refused');
        const index = indexTopology(result.topology);
        expect(renderMessage(sayVerdict(index).sentence, 'en')).toBe('Survives any one host');
        const problems = checkDesign(index).findings.filter(
          ({ isGap, severity }) => !isGap && severity === 'error',
        );
        expect(problems).toEqual([]);
      }
    }),
    { numRuns: 20 },
  );
});

it('the main button leads to green with each kind of API address', () => {
  const kind = fc.constantFrom(...endpointKinds);
  fc.assert(
    fc.property(
      fc.array(drop, { maxLength: 8 }),
      kind,
      fc.array(drop, { maxLength: 4 }),
      (before, chosen, after) => {
        const drawn = afterDrops([...before, { item: { make: 'endpoint', kind: 'vip' } }]);
        const command = switchEndpoint(indexTopology(drawn), drawn.endpoints[0]!.id, chosen);
        const result = command && applyCommand(drawn, command);
        expect(
          deadEnd(afterDrops(after, result?.ok === true ? result.topology : drawn)),
        ).toBeUndefined();
      },
    ),
  );
});

it('asks whether the zones of a sketched VIP share a subnet, and believes either answer', () => {
  const kinds = [
    'load-balancer',
    'load-balancer',
    'control-plane',
    'control-plane',
    'control-plane',
  ] as const;
  const zone: Drop = { item: { make: 'failure-domain', kind: 'zone' } };
  const after = (topology: Topology, command: Command): TopologyIndex => {
    const result = applyCommand(topology, command);
    if (!result.ok) throw new Error(renderMessage(result.reason, 'en'));
    return indexTopology(result.topology);
  };
  const drawn = afterDrops([
    ...kinds.map((kind): Drop => ({ item: { make: 'component', kind } })),
    zone,
    zone,
    zone,
  ]);
  const index = after(drawn, nextSketchStep(indexTopology(drawn))!.choices[0]!.command);
  const said = (of: TopologyIndex): string => renderMessage(sayVerdict(of).sentence, 'en');
  expect(said(index)).toBe('Survives any one host or zone, if zone-a and zone-b share a subnet');
  const [yes, no] = questionOf(index, sayVerdict(index).facts[0]!)!.answers.map(
    ({ label, commands }) => after(index.topology, { type: 'batch', label, commands }),
  );
  expect(said(yes!)).toBe('Survives any one host or zone');
  expect(said(no!)).toMatch(/^Fails if /);
  expect(deadEnd(no!.topology)).toBeUndefined();
});

it('leads masters with real addresses in separate subnets to green', () => {
  const design = topology()
    .zones(3)
    .stacked(3)
    .with((drawn) => {
      drawn.hosts.forEach((host, at) => {
        host.addresses = [`10.${at}.0.11`];
        drawn.network.hostSubnets.push({
          cidr: `10.${at}.0.0/24`,
          failureDomain: host.failureDomain,
          stretched: false,
        });
      });
    })
    .cluster({ endpoint: '' });
  expect(deadEnd(design.build())).toBeUndefined();
});

it('leads a sketch whose hosts got IPv6 addresses to green', () => {
  const design = topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('fd00:20::a')
    .cluster({ endpoint: '' })
    .with(({ hosts }) => hosts.forEach((host, at) => void (host.addresses = [`fd00:20::1${at}`])));
  expect(deadEnd(design.build())).toBeUndefined();
});
