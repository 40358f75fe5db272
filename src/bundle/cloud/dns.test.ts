import { describe, expect, it } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import { topology } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';

const fileOf = (document: Topology, path: string): string =>
  buildBundle(document, { language: 'en' }).files.find((file) => file.path === path)?.content ?? '';

describe('dns/api.zone', () => {
  const dns = (change: (draft: Topology) => void = () => undefined): Topology =>
    topology()
      .stacked(2)
      .with((draft) => {
        draft.endpoints.push({ kind: 'dns', id: 'dns', name: 'api' });
        draft.components.forEach(({ id, kind }, at) => {
          if (kind === 'control-plane') {
            draft.links.push({
              kind: 'forwards',
              id: `d${at}`,
              from: 'dns',
              to: id,
              mode: 'active',
            });
          }
        });
        change(draft);
      })
      .build();

  it('contains a record per address, and the runbook mentions it', () => {
    const lines = fileOf(dns(), 'dns/api.zone').split('\n');
    expect(lines.slice(-3)).toEqual([
      'api.example.internal. 60 IN A 10.0.0.11',
      'api.example.internal. 60 IN A 10.0.0.12',
      '',
    ]);
    expect(fileOf(dns(), 'RUNBOOK.md')).toContain('getent ahosts api.example.internal');
  });

  it('is replaced by a note if there is no name or address', () => {
    const noName = dns(({ cluster }) => Object.assign(cluster, { endpoint: '10.0.0.1' }));
    const noAddress = dns(({ hosts }) => {
      for (const host of hosts) host.addresses = [];
    });
    for (const document of [noName, noAddress]) {
      const { files, notes } = buildBundle(document, { language: 'en' });
      expect(files.some(({ path }) => path === 'dns/api.zone')).toBe(false);
      expect(notes.filter(({ exporter }) => exporter === 'dns')).toHaveLength(1);
    }
  });
});

it.each([
  ['api.shop.example', true],
  ['shop-api-0a1b.elb.eu-west-1.amazonaws.com', false],
])('asks for a record %s only if the name is the user’s', (address, isAsked) => {
  const design = topology()
    .stacked(3)
    .cloudLoadBalancer('aws')
    .with(({ endpoints }) => Object.assign(endpoints[0]!, { address }))
    .build();
  for (const page of ['cloud/aws/README.md', 'RUNBOOK.md']) {
    const text = fileOf(design, page);
    expect(/point .* to .*Terraform.* `endpoint`/.test(text)).toBe(isAsked);
    expect(/a load balancer that already exists[^]*terraform .*apply/.test(text)).toBe(!isAsked);
  }
});
