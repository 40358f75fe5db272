import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { bestRepair } from '../../advice/advise.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { renderMessage } from '../../design/model/message.ts';
import { answerFirstQuestion, conditionalVerdictText } from '../../testing/verdict/open-verdict.ts';
import { judge } from '../judge/judge.ts';

describe('devices of an external load balancer at unknown locations', () => {
  const design = (...devices: { name: string; failureDomain?: string }[]): Topology =>
    topology().zones(3).stacked(3).externalLoadBalancer([], { name: 'F5', devices }).build();
  const expected =
    'Survives the loss of any one host or zone, if the “F5” devices do not share a zone.';
  const devicesOf = ({ endpoints: [first] }: Topology) =>
    first?.kind === 'external-lb' && first.devices.map(({ failureDomain }) => failureDomain);

  it.each([
    ['nobody has listed', [], ['zone-a', 'zone-b'], ['zone-a', 'zone-a']],
    [
      'nobody has placed',
      [{ name: 'a' }, { name: 'b' }],
      ['zone-a', 'zone-b'],
      ['zone-a', 'zone-a'],
    ],
    [
      'of which one is placed',
      [{ name: 'a', failureDomain: 'zone-b' }, { name: 'b' }],
      ['zone-b', 'zone-a'],
      ['zone-b', 'zone-b'],
    ],
  ])('%s', (_, devices, apart, together) => {
    const before = design(...devices);
    expect(conditionalVerdictText(before)).toBe(expected);
    const yes = answerFirstQuestion(before, `In ${apart.join(' and ')}`);
    expect([devicesOf(yes.after), yes.unknown, yes.sentence]).toEqual([apart, [], undefined]);
    expect(yes.rules).not.toContain('lb/external-devices');
    const no = answerFirstQuestion(before, `All devices are in ${together[0]}`);
    expect([devicesOf(no.after), no.unknown, no.sentence]).toEqual([together, [], undefined]);
    expect(no.rules).toContain('lb/external-devices');
  });

  it('do not matter if two others are in different zones', () => {
    const [a, b] = ['zone-a', 'zone-b'];
    const placed = design({ name: 'a', failureDomain: a }, { name: 'b', failureDomain: b });
    expect(conditionalVerdictText(placed)).toBeUndefined();
  });
});

describe('devices among racks or hypervisors', () => {
  const design = (kind: 'rack' | 'hypervisor', ...places: (string | undefined)[]): Topology =>
    topology()
      .zones(3)
      .stacked(3)
      .externalLoadBalancer([], {
        devices: places.map((failureDomain, at) => ({ name: `f5-${at + 1}`, failureDomain })),
      })
      .with(({ failureDomains }) => {
        for (const each of failureDomains) each.kind = kind;
      })
      .build();
  const colourOf = (each: Topology) => judge(indexTopology(each)).colour;

  it.each([
    ['rack', [undefined, undefined]],
    ['rack', []],
    ['hypervisor', ['zone-a', undefined]],
  ] as const)('may share a %s: %j', (kind, places) => {
    const before = design(kind, ...places);
    expect(conditionalVerdictText(before)).toBe(
      `Survives the loss of any one host or ${kind}, if the “f5” devices do not share a ${kind}.`,
    );
    expect(colourOf(answerFirstQuestion(before, 'In zone-a and zone-b').after)).toBe('green');
    const { after } = answerFirstQuestion(before, 'All devices are in zone-a');
    expect(colourOf(after)).toBe('red');
    expect(colourOf(runCommands(after, ...bestRepair(indexTopology(after))!.commands))).toBe(
      'green',
    );
  });

  it('are machines of their own while none is on a hypervisor', () => {
    expect(colourOf(design('hypervisor', undefined, undefined))).toBe('green');
  });

  it('promise nothing for hosts with one device, and get no location from the repair', () => {
    const single = design('hypervisor', 'zone-a');
    const index = indexTopology(single);
    expect(judge(index).notes.map((note) => renderMessage(note, 'en'))).toEqual([
      'Also fails if f5-1 is lost',
    ]);
    const repaired = runCommands(single, ...bestRepair(index)!.commands);
    expect(conditionalVerdictText(repaired)).toContain('do not share a hypervisor');
    const { after } = answerFirstQuestion(repaired, 'f5-2 is on another hypervisor');
    expect(colourOf(after)).toBe('green');
  });
});

describe('an external load balancer in two sites', () => {
  const design = topology()
    .zones(3)
    .stacked(3)
    .externalLoadBalancer(['zone-a', 'zone-b'], { siteFailover: undefined })
    .build();
  const verdictAfter = (answer: string): string =>
    renderMessage(judge(indexTopology(answerFirstQuestion(design, answer).after)).sentence, 'en');

  it('survives a zone only if its address moves', () => {
    expect(conditionalVerdictText(design)).toBe(
      'Survives the loss of any one host or zone, if the “f5” address can fail over between sites.',
    );
    expect(verdictAfter('By BGP')).toBe('Survives the loss of any one host or zone');
    expect(verdictAfter('Cannot fail over')).toBe(
      'Fails if zone-a is lost: the address of f5 cannot fail over to another site',
    );
  });

  it('names the only device that serves, and promises nothing for hosts', () => {
    const { notes, signs } = judge(
      indexTopology(answerFirstQuestion(design, 'Cannot fail over').after),
    );
    expect(notes.map((note) => renderMessage(note, 'en'))).toEqual(['Also fails if f5-1 is lost']);
    expect(signs.map(({ state }) => state)).toEqual(['bad']);
  });

  it('can be told that all devices are in one site', () => {
    expect(verdictAfter('All devices are in zone-b')).toBe(
      'Fails if zone-b is lost: f5 has no working device left',
    );
  });

  it('does not believe that DNS moves an IP address', () => {
    expect(verdictAfter('By DNS (GSLB)')).toMatch(
      /^Fails if zone-a is lost: f5 must be addressed by DNS name/,
    );
  });
});
