import { describe, expect, it } from 'vitest';
import { emptyTopology, type Topology } from '../../../model/topology.ts';
import { readDocument } from '../../read-document.ts';
import { rewriteDocument } from '../../rewrite-document.ts';
import { shortHashOfDesignText, shortTopologyHash } from '../../topology-hash.ts';
import { writeDocument } from '../../write-document.ts';
import { migrateDocument } from '../migrate.ts';

const head = { apiVersion: 'quorate/v1', kind: 'Topology', metadata: { name: 'shop' } };
const cluster = { kubernetesVersion: '1.34.1' };

function designIn(text: string): Topology {
  const read = readDocument(text, 'a');
  if (!read.ok) throw new Error(JSON.stringify(read.message));
  return read.topology;
}

const migrated = (parts: object): Topology =>
  designIn(JSON.stringify({ ...head, cluster, ...parts }));

describe('a file of quorate/v1', () => {
  it.each([
    [{ runningVersion: '1.34.1' }, true],
    [{ unknown: [{ fact: 'other-files' }] }, true],
    [{ unknown: [{ fact: 'etcd-quota', element: 'etcd' }] }, true],
    [{ imported: true, unknown: [{ fact: 'kubernetes-version' }] }, true],
    [{ imported: true }, undefined],
    [{ unknown: [{ fact: 'kubernetes-version' }] }, undefined],
    [{ running: false, runningVersion: '1.34.1' }, false],
  ])('with the checks %j gets running: %s', (checks, running) => {
    const design = migrated({ checks });
    expect(design.checks.running).toBe(running);
    expect(design.checks).not.toHaveProperty('imported');
  });

  it.each([
    [{}, 'r.lan/k8s', 'r.lan/k8s'],
    [{}, 'registry.k8s.io', undefined],
    [{ imageRegistry: 'own.lan' }, 'own.lan', 'own.lan'],
  ])('with %j and the imageRepository %s gets the registry %s', (own, imageRepository, wanted) => {
    const kubeadm = { ClusterConfiguration: { imageRepository } };
    const design = migrated({ cluster: { ...cluster, ...own, kubeadm } });
    expect([design.cluster.imageRegistry, design.cluster.kubeadm]).toEqual([wanted, undefined]);
  });

  it('keeps an imageRepository that another registry overrules', () => {
    const both = {
      imageRegistry: 'own.lan',
      kubeadm: { ClusterConfiguration: { imageRepository: 'r.lan/k8s' } },
    };
    expect(migrated({ cluster: { ...cluster, ...both } }).cluster).toMatchObject(both);
  });

  it('keeps the emptied subnet of its template as an example, until a host has a real address', () => {
    const kept = [
      { cidr: '10.1.0.0/24', stretched: true },
      { cidr: '', stretched: false },
    ];
    const network = { hostSubnets: [{ cidr: '', stretched: true }, ...kept] };
    const hosts = [{ id: 'h', name: 'h', addresses: ['10.1.0.5'], interface: 'ens18' }];
    expect(migrated({ network, hosts, checks: {} }).network.hostSubnets).toEqual(kept);
    expect(migrated({ network, hosts, checks: { examples: ['10.1.0.5'] } })).toMatchObject({
      network: { hostSubnets: [...kept, { cidr: '10.0.0.0/24', placeholders: ['10.0.0.0/24'] }] },
      hosts: [{ placeholders: ['10.1.0.5'] }],
    });
  });

  it('keeps the position of a locked shape', () => {
    expect(migrated({ layout: { h: { x: 1, y: 2, locked: true } } }).layout).toEqual({
      h: { x: 1, y: 2 },
    });
  });

  it.each(['layout', 'cluster', 'checks', 'network', 'hosts', 'failureDomains'])(
    'is refused by the name of the key if %s has a wrong type',
    (key) => {
      const read = readDocument(JSON.stringify({ ...head, [key]: 7 }), 'a');
      expect(read).toMatchObject({ ok: false, issues: [{ path: key }] });
    },
  );

  it('keeps its hash', () => {
    const design = emptyTopology('shop');
    const old = writeDocument(design).replace('quorate/v3', 'quorate/v1');
    expect(shortTopologyHash(designIn(old))).toBe(shortHashOfDesignText(old));
  });

  it.each(['\n', '\r\n'])(
    'keeps its comments and order in an edit, with the line end %j',
    (end) => {
      const lines = (...parts: string[][]): string => [...parts.flat(), ''].join(end);
      const source = lines([
        '# Production',
        'kind: Topology',
        'apiVersion: quorate/v1 # see the wiki',
        'checks:',
        '  # From the old cluster',
        '  imported: true # in March',
        '  runningVersion: 1.34.1',
        'cluster:',
        '  kubeadm:',
        '    # Ask the platform team',
        '    ClusterConfiguration:',
        '      imageRepository: r.lan/k8s # our mirror',
        '  kubernetesVersion: 1.34.1',
        'metadata: {name: shop}',
      ]);
      const before = designIn(source);
      const after = { ...before, metadata: { ...before.metadata, name: 'store' } };
      expect(rewriteDocument(source, before, after)).toBe(
        lines([
          '# Production',
          'kind: Topology',
          'apiVersion: quorate/v3 # see the wiki',
          'checks:',
          '  # From the old cluster',
          '  # in March',
          '  runningVersion: 1.34.1',
          '  running: true',
          'cluster:',
          '  # Ask the platform team',
          '  # our mirror',
          '  kubernetesVersion: 1.34.1',
          '  imageRegistry: r.lan/k8s',
          'metadata: {name: store}',
        ]),
      );
    },
  );
});

it.each([{ apiVersion: 'quorate/v3', checks: { runningVersion: '1.34.1' } }, 'text', null])(
  'leaves %j as it is',
  (value) => {
    expect(migrateDocument(value)).toBe(value);
  },
);
