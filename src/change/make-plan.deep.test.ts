import { describe, expect, it } from 'vitest';
import { externalDesign, planWithTexts, stackedDesign } from '../testing/plans/planned.ts';
import { topology } from '../testing/topology-builder.ts';
import type { Topology } from '../design/model/topology.ts';

/** Returns `voters:tolerance` of etcd after each step, such as `3:1`. */
const etcdStateAfterSteps = ({ plan }: ReturnType<typeof planWithTexts>): string[] =>
  plan.steps.map(({ after }) => `${after.etcd?.voters}:${after.spareMembers}`);

describe('planChange', () => {
  it('grows from 1 to 3 masters and warns about the moment with two', () => {
    const read = planWithTexts(stackedDesign(1), stackedDesign(3));
    expect(read.titles).toEqual([
      'Save a snapshot and check the cluster',
      'Prepare the existing hosts for the new ones',
      'Add master master-2',
      'Add master master-3',
      // The restart adds `goaway-chance` to the first master, which needs it once there are
      // several.
      'Restart the control plane with its new settings',
    ]);
    expect(etcdStateAfterSteps(read)).toEqual(['1:0', '1:0', '2:0', '3:1', '3:1']);
    expect(read.steps('add-master').map(({ warnings }) => warnings)).toEqual([
      [expect.stringContaining('needs both')],
      [],
    ]);
  });

  it('grows from 3 to 5 and back, always tolerating one failure', () => {
    expect(etcdStateAfterSteps(planWithTexts(stackedDesign(3), stackedDesign(5)))).toEqual([
      '3:1',
      '3:1',
      '4:1',
      '5:2',
    ]);
    const back = planWithTexts(stackedDesign(5), stackedDesign(3));
    expect(back.titles).toEqual([
      'Save a snapshot and check the cluster',
      'Remove master master-4',
      'Remove master master-5',
      'Install the files of the target design',
    ]);
    expect(etcdStateAfterSteps(back)).toEqual(['5:2', '4:1', '3:1', '3:1']);
  });

  it('adds the replacement of a healthy master before removing the old one', () => {
    const to = stackedDesign(3);
    Object.assign(to.hosts.find(({ id }) => id === 'host-m3') ?? {}, {
      id: 'new',
      name: 'master-9',
      addresses: ['10.0.0.29'],
    });
    for (const component of to.components) if (component.host === 'host-m3') component.host = 'new';
    const read = planWithTexts(stackedDesign(3), to);
    expect(read.titles.slice(2, 4)).toEqual(['Add master master-9', 'Remove master master-3']);
    expect(etcdStateAfterSteps(read).slice(2, 4)).toEqual(['4:1', '3:1']);
  });

  it('removes a lost master first and adds one with the same name', () => {
    const read = planWithTexts(stackedDesign(3), stackedDesign(3), ['host-m1']);
    expect(read.titles).toEqual([
      'Save a snapshot and check the cluster',
      'Remove the lost host master-1 from the cluster',
      'Prepare the existing hosts for the new ones',
      'Add master master-1',
    ]);
    expect(read.plan.start).toMatchObject({ spareMembers: 0, etcd: { voters: 3, up: 2 } });
    expect(etcdStateAfterSteps(read)).toEqual(['3:0', '2:0', '2:0', '3:1']);
    expect(read.steps('add-master')[0]?.run).toContain(
      './on master-2 /etc/kubernetes/kubeadm/join-values.sh',
    );
  });

  it('removes a healthy host first only if the new one needs its name, and warns', () => {
    const to = stackedDesign(3);
    Object.assign(to.hosts.find(({ id }) => id === 'host-m3') ?? {}, { addresses: ['10.0.9.23'] });
    const read = planWithTexts(stackedDesign(3), to);
    expect(read.titles.slice(1, 4)).toEqual([
      'Remove master master-3',
      'Prepare the existing hosts for the new ones',
      'Add master master-3',
    ]);
    expect(read.steps('remove-master')[0]?.warnings).toEqual([
      expect.stringContaining('needs both'),
      expect.stringContaining('drains and resets master-3'),
    ]);
  });

  it('moves from stacked to external etcd without losing the API', () => {
    const to = externalDesign(3);
    const read = planWithTexts(stackedDesign(3), to);
    expect(read.titles.slice(2, -1)).toEqual([
      'Add etcd member etcd-1',
      'Add etcd member etcd-2',
      'Add etcd member etcd-3',
      'Move the masters to the external etcd, one at a time',
      'Remove etcd member master-1',
      'Remove etcd member master-2',
      'Remove etcd member master-3',
    ]);
    expect(etcdStateAfterSteps(read).slice(2, -1)).toEqual([
      '4:1',
      '5:2',
      '6:2',
      '6:2',
      '5:2',
      '4:1',
      '3:1',
    ]);
    expect(read.plan.steps.some(({ losesApi }) => losesApi)).toBe(false);
    expect(read.plan.steps.filter(({ noReturn }) => noReturn)).toHaveLength(1);

    const back = planWithTexts(to, stackedDesign(3));
    expect(back.obstacles).toEqual([expect.stringContaining('etcd stays on its own hosts')]);
    expect(back.plan.steps).toEqual([]);
  });

  it('plans nothing if etcd has no quorum or nothing is running', () => {
    const dead = planWithTexts(stackedDesign(3), stackedDesign(5), ['host-m1', 'host-m2']);
    expect([dead.titles, dead.obstacles]).toEqual([
      [],
      [expect.stringContaining('1 of 3 members is up, 2 needed')],
    ]);
    const empty = planWithTexts(topology().build(), stackedDesign(3));
    expect([empty.titles, empty.obstacles]).toEqual([[], [expect.stringContaining('README.md')]]);
  });

  it('treats equal addresses as the same host, whatever names and ids', () => {
    const to = stackedDesign(3);
    const text = JSON.stringify(to)
      .replaceAll('"host-m1"', '"x1"')
      .replaceAll('"m1"', '"x2"')
      .replaceAll('"e1"', '"x3"');
    const other = JSON.parse(text) as Topology;
    expect(planWithTexts(stackedDesign(3), other).titles).toEqual([]);
    Object.assign(other.hosts.find(({ id }) => id === 'x1') ?? {}, { name: 'drawn-otherwise' });
    const read = planWithTexts(stackedDesign(3), other);
    expect([read.titles, read.plan.notes.length]).toEqual([[], 1]);
  });
});
