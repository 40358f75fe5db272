import { describe, expect, it } from 'vitest';
import { problemTexts } from '../../testing/verdict/problem-texts.ts';
import { topology } from '../../testing/topology-builder.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { buildBundle } from '../bundle.ts';

function bundleOf(design: Topology) {
  const { files, notes } = buildBundle(design, { language: 'en' });
  const read = (path: string): string => files.find((file) => file.path === path)?.content ?? '';
  const addressesOf = (path: string): string[] =>
    read(path)
      .split('\n')
      .flatMap((line) => (/^\S+ api\./.test(line) ? [line.split(' ')[0] ?? ''] : []));
  return {
    read,
    addressesOf,
    paths: files.map(({ path }) => path),
    notes: notes.map((note) => renderMessage(note.message, 'en')),
  };
}

const proxyDesign = () => topology().stacked(3).workers(2).nodeProxy();

describe('the proxy on each node', () => {
  it('forwards from each worker to all masters, and masters have none', () => {
    const { read, paths } = bundleOf(proxyDesign().build());
    const config = read('hosts/worker-2/etc/kubernetes/node-proxy/haproxy.cfg');
    expect(config).toContain('bind 127.0.0.1:6443');
    expect(config.match(/^ +server /gm)).toHaveLength(3);
    expect(paths.filter((path) => path.includes('node-proxy') && path.includes('master'))).toEqual(
      [],
    );
  });

  // The hash covers comments too. A new one restarts the proxy on every running worker.
  it.each([
    ['haproxy', '9ad31b8532bd'],
    ['nginx', 'f7236232db74'],
  ] as const)('keeps the hash that Quorate 0.9.0 gave the config of %s', (software, hash) => {
    const { read } = bundleOf(topology().stacked(3).workers(2).nodeProxy({ software }).build());
    expect(read('hosts/worker-1/etc/kubernetes/kubeadm/node-proxy.yaml')).toContain(
      `quorate/settings: ${hash}\n`,
    );
  });

  it('gets other pods only if its settings change, not with each design', () => {
    const manifest = (design: Topology): string =>
      /quorate\/settings: (\S+)/.exec(
        bundleOf(design).read('hosts/worker-1/etc/kubernetes/kubeadm/node-proxy.yaml'),
      )?.[1] ?? '';
    const [one, renamed, slower] = [
      proxyDesign().build(),
      proxyDesign().cluster({ clusterName: 'other' }).build(),
      topology().stacked(3).workers(2).nodeProxy({ connectTimeout: 4 }).build(),
    ].map(manifest);
    expect(one).toMatch(/^[0-9a-f]{12}$/);
    expect(renamed).toBe(one);
    expect(slower).not.toBe(one);
  });

  it('is found under the same name as the API server of a master', () => {
    const { addressesOf, read } = bundleOf(proxyDesign().build());
    const hosts = (host: string): string => `hosts/${host}/etc/kubernetes/quorate-hosts`;
    expect(addressesOf(hosts('master-1'))).toEqual(['10.0.0.12', '10.0.0.13']);
    expect(addressesOf(hosts('master-2'))).toEqual(['10.0.0.11', '10.0.0.13']);
    expect(addressesOf(`${hosts('master-2')}-joined`)).toEqual(['10.0.0.12']);
    expect(addressesOf(hosts('worker-1'))).toEqual([
      '127.0.0.1',
      '10.0.0.11',
      '10.0.0.12',
      '10.0.0.13',
    ]);
    expect(addressesOf(`${hosts('worker-1')}-joined`)).toEqual(['127.0.0.1']);
    expect(read('hosts/worker-1/etc/kubernetes/kubeadm/join-worker.yaml')).toContain(
      'apiServerEndpoint: api.example.internal:6443',
    );
  });

  it('uses the port of the masters, whatever the design says', () => {
    const { read } = bundleOf(topology().stacked(3).workers(1).nodeProxy({ port: 7443 }).build());
    expect(read('hosts/worker-1/etc/kubernetes/node-proxy/haproxy.cfg')).toContain(
      'bind 127.0.0.1:6443',
    );
  });

  it('needs a name, also if the design has an address', () => {
    const design = proxyDesign().cluster({ endpoint: '10.0.0.11' }).build();
    const { read } = bundleOf(design);
    expect(read('hosts/master-1/etc/kubernetes/kubeadm/init.yaml')).toContain(
      'controlPlaneEndpoint: api.kubernetes.internal:6443',
    );
    expect(problemTexts(design)).toContainEqual(
      expect.stringContaining('is set to an IP address (10.0.0.11)'),
    );
  });

  it('leaves another endpoint to machines outside the cluster', () => {
    expect(bundleOf(proxyDesign().build()).addressesOf('tools/hosts')).toHaveLength(3);
    const design = proxyDesign().externalLoadBalancer().build();
    expect(bundleOf(design).addressesOf('tools/hosts')).toEqual(['10.0.0.100']);
  });

  it('is missing without a master, with a note', () => {
    const design = proxyDesign().build();
    design.links = [];
    const { notes, paths } = bundleOf(design);
    expect(paths.some((path) => path.includes('/node-proxy'))).toBe(false);
    expect(notes).toContainEqual(
      expect.stringContaining(
        'are missing, because it is not connected to any master that has an address',
      ),
    );
  });
});
