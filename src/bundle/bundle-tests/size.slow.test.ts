import { unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { buildDesignBundle } from '../design-bundle.ts';
import { zipBundle } from '../zip/zip.ts';

const fronts: Readonly<Record<string, (builder: TopologyBuilder) => TopologyBuilder>> = {
  'a VIP': (builder) => builder.loadBalancers(2).vip('10.0.0.100'),
  'a proxy on each node': (builder) => builder.nodeProxy(),
  'a cloud load balancer': (builder) => builder.cloudLoadBalancer(),
};

it.each(Object.entries(fronts))('grows with the hosts and not their square: %s', (_, front) => {
  const bytes = (workers: number): number => {
    const design: Topology = front(topology().zones(3).stacked(3)).workers(workers).build();
    design.cluster.httpProxy = 'http://proxy.example.com:3128';
    design.cluster.registryMirrors = ['docker.io=https://mirror.example.com'];
    // Gives each host an address in a different /24. The design has no host subnet, so files cannot
    // replace them with one CIDR.
    for (const [at, host] of design.hosts.entries())
      host.addresses = [`10.${at >> 8}.${at % 256}.7`];
    const { files } = buildDesignBundle(design, 'en');
    return files.reduce((sum, { content }) => sum + content.length, 0);
  };
  expect(bytes(750) / bytes(250)).toBeLessThanOrEqual(3);
});

it('zips more files than the first zip format could count', () => {
  const files = Array.from(
    { length: 66_000 },
    (_, at) => ({ path: `f${at}`, content: '', mode: 0o644, syntax: 'text' }) as const,
  );
  expect(Object.keys(unzipSync(zipBundle({ files })))).toHaveLength(files.length + 1);
});
