import { describe, expect, it } from 'vitest';
import { addComponentCommand, runCommands as run } from '../../../testing/edits/run-commands.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { emptyTopology, type Topology } from '../../model/topology.ts';
import type { DropTarget } from '../command.ts';
import { planComponentMove } from './plan-component-move.ts';

const dropped = run(
  emptyTopology('test'),
  { type: 'add-failure-domain', kind: 'zone' },
  addComponentCommand('control-plane'),
  addComponentCommand('etcd'),
);

function hostsAfterEtcdMove(design: Topology, target: DropTarget): readonly (readonly unknown[])[] {
  const after = run(design, planComponentMove(indexTopology(design), 'etcd-1', target));
  return after.hosts.map(({ id, name, failureDomain }) => [id, name, failureDomain]);
}

describe('a component that is moved', () => {
  it('leaves no empty host behind that a drop made', () => {
    expect(hostsAfterEtcdMove(dropped, { host: 'host-1' })).toEqual([
      ['host-1', 'master-1', undefined],
    ]);
  });

  it('takes such a host along to another place', () => {
    const hosts = hostsAfterEtcdMove(dropped, { failureDomain: 'zone-1' });
    expect(hosts[1]).toEqual(['host-2', 'etcd-1', 'zone-1']);
    expect(hosts).toHaveLength(2);
  });

  it.each([{ addresses: ['10.0.0.5'] }, { name: 'db-server' }, { cpus: 4 }])(
    'leaves a machine that is known by %o, unless etcd joins a master',
    (patch) => {
      const known = run(dropped, {
        type: 'update-element',
        collection: 'hosts',
        id: 'host-2',
        patch,
      });
      expect(hostsAfterEtcdMove(known, { failureDomain: 'zone-1' })).toHaveLength(3);
      expect(hostsAfterEtcdMove(known, { host: 'host-1' })).toHaveLength(1);
    },
  );
});
