import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';

it('requires the client certificate only on masters with an external etcd', () => {
  const scriptOf = (design: ReturnType<typeof topology>): string =>
    buildBundle(design.build(), { language: 'en' }).files.find(
      ({ path }) => path === 'hosts/master-1/install.sh',
    )?.content ?? '';
  const key = 'apiserver-etcd-client.key';
  expect(scriptOf(topology().controlPlanes(3).externalEtcd(3))).toContain(key);
  // A second etcd, for example for events, next to the members on the masters.
  const second = topology()
    .stacked(3)
    .host('events')
    .with(({ components, etcdClusters }) => {
      components.push({ kind: 'etcd', id: 'events', name: 'events', host: 'host-events' });
      const [first] = etcdClusters;
      if (first === undefined) throw new Error('no etcd cluster');
      const members = [{ component: 'events', learner: false }];
      etcdClusters.push({ ...first, id: 'other', name: 'other', placement: 'external', members });
    });
  expect(scriptOf(second)).not.toContain(key);
});
