import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { planChange } from '../make-plan.ts';

function inChineseZones() {
  const design = topology().zones(4).stacked(3).kubeVip('10.0.0.100').oneSegment().build();
  for (const [at, zone] of design.failureDomains.entries()) zone.name = '东南西北'.charAt(at);
  return design;
}

it('needs no step for a new node label, and says who sets it', () => {
  const target = inChineseZones();
  target.failureDomains[0]!.nodeLabel = 'east';
  const { steps, notes } = planChange(inChineseZones(), target);
  expect(steps).toEqual([]);
  expect(JSON.stringify(notes)).toMatch(/does not relabel.*east/);
});

it('warns before a node takes its label to a zone that has none', () => {
  const target = inChineseZones();
  target.hosts[0]!.failureDomain = target.failureDomains[3]!.id;
  expect(JSON.stringify(planChange(inChineseZones(), target).notes)).toMatch(/no unique.*北/);
  expect(JSON.stringify(planChange(target, target).notes)).not.toContain('no unique');
});
