import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { quickPainter } from '../../../testing/outputs/doc-job.ts';
import { pictureBoundingBoxes } from '../../../testing/outputs/picture-shapes.ts';
import { topology, type TopologyBuilder } from '../../../testing/topology-builder.ts';
import { writeDrawio } from './drawio.ts';
import { preparePictureExport } from './prepare-picture-export.ts';

const pictureJobOf = (builder: TopologyBuilder, addresses = true) =>
  preparePictureExport(
    indexTopology(builder.build()),
    { language: 'en', theme: 'light', carry: false, addresses },
    quickPainter,
  );
const pictureTextOf = (builder: TopologyBuilder, addresses = true): string =>
  pictureBoundingBoxes(pictureJobOf(builder, addresses).draw('light'))
    .texts.map(({ text }) => text)
    .join(' ');

const masters = () => topology().zones(3).stacked(3);
const withBalancerPair = () => masters().loadBalancers(2).vip('10.0.0.100');
const k3s = () => masters().workers(2).kubeVip('10.0.0.100').cluster({ installer: 'k3s' });

it.each([
  ['Load balancers needs 1 of 2 HAProxy, keepalived', withBalancerPair()],
  ['lb-1 · HAProxy', masters().loadBalancersOnMasters().vip('10.0.0.100')],
  ['k3s · stacked etcd on the masters', k3s()],
  ['Clients outside the cluster', k3s()],
  ['Workers reach the API via k3s agent', k3s()],
  ['Masters uses 1 of 3 on Azure', masters().cluster({ environment: 'azure' })],
  [
    'installed manually · stacked etcd on the masters · AWS',
    masters().cluster({ installer: 'manual', environment: 'aws' }),
  ],
  ['kubeadm · external etcd on 5 hosts', topology().controlPlanes(2).externalEtcd(5)],
  ['etcd on 2 masters and 1 other host', topology().stacked(2).externalEtcd(1).unlinked()],
])('says “%s”', (words, builder) => {
  expect(pictureTextOf(builder)).toContain(words);
});

it.each(['k8s.shop.de', `${'kubernetes.'.repeat(6)}shop.de`])(
  'names the kind of an endpoint beside the DNS name %s',
  (endpoint) => {
    const design = () =>
      masters().cloudLoadBalancer('aws', { address: '10.0.0.9' }).cluster({ endpoint });
    for (const words of [endpoint, '10.0.0.9:6443', 'AWS load balancer']) {
      expect(pictureTextOf(design())).toContain(words);
      expect(writeDrawio(pictureJobOf(design()))).toContain(words);
    }
    expect(pictureTextOf(design(), false)).toContain('AWS load balancer');
    expect(pictureTextOf(design(), false)).not.toContain('shop.de');
  },
);

it('does not name software that an import only assumed', () => {
  const design = masters()
    .loadBalancers(1)
    .with(({ checks }) => {
      checks.unknown = [{ fact: 'invented', element: 'lb1' }];
    });
  expect(pictureTextOf(design)).not.toContain('HAProxy');
});

it.each(['eu', 'zone-a', 'r1'])('shows the stated subnet of %s with the addresses', (place) => {
  const cidr = '10.0.0.0/22';
  const design = (...examples: string[]) =>
    topology()
      .domain('region', 'eu')
      .zones(2, 'eu')
      .domain('rack', 'r1', 'zone-a')
      .stacked(3, { in: ['r1', 'zone-b'] })
      .with(({ network }) => {
        network.hostSubnets = [
          { cidr, failureDomain: place, stretched: false, placeholders: examples },
        ];
      });
  expect(pictureTextOf(design())).toContain(`${place} ${cidr}`);
  expect(writeDrawio(pictureJobOf(design()))).toContain(cidr);
  expect(pictureTextOf(design(), false)).not.toContain(cidr);
  expect(pictureTextOf(design(cidr))).not.toContain(cidr);
});
