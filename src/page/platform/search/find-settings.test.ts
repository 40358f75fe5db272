import { expect, it } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';
import { findSettings } from './find-settings.ts';

const design = topology().cluster({ kubernetesVersion: '1.35.1' }).stacked(3).build();
const foundLabels = (query: string): string[] =>
  findSettings(design, query, 'en').map(({ label }) => label);

it('finds settings by name, the best match first, with their values', () => {
  expect(findSettings(design, 'kubernetes version', 'en')[0]).toMatchObject({
    setting: { part: 'cluster', name: 'kubernetesVersion' },
    value: '1.35.1',
  });
  expect(foundLabels('dns name')[0]).toBe('DNS name of the API');
  expect(foundLabels('firewall')).toEqual(
    expect.arrayContaining(['Firewalls', 'Firewall rules on hosts']),
  );
});

it('finds settings in Chinese, and by other words', () => {
  expect(foundLabels('防火墙')).toContain('Firewalls');
  expect(foundLabels('packet filter')).toContain('Firewalls');
});

it.each(['oidc', 'tls', 'harden', '加固'])('leads from “%s” to the flags', (query) => {
  expect(foundLabels(query)[0]).toBe('kube-apiserver flags');
});

it('lists none without a query, and none that has no field', () => {
  expect(foundLabels('')).toEqual([]);
  expect(foundLabels('waivers')).toEqual([]);
  expect(foundLabels('other kubeadm settings')).toEqual([]);
});
