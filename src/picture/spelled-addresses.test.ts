import { expect, it } from 'vitest';
import { replaceSpelledAddresses } from './spelled-addresses.ts';

const hide = (text: string): string =>
  replaceSpelledAddresses(text, new Set(['9.8.7.6']), () => '…');

it.each([
  'ip-10-50-0-10',
  'ec2-3-1-5-7',
  'node-10-50-0-10',
  'node10-50-0-10-b',
  'k8s-1-192-168-0-1',
  '10_50_0_10',
  'vm-010-050-000-010',
  'node010050000010',
  'ip-0A32000A',
  'db-9-8-7-6',
  'node-fd00-1--10',
  '2001-db8-0-0-0-0-0-1',
  'ip_2600_1f18__a',
])('hides %s, and keeps its domain', (name) => {
  expect(hide(`Loses ${name}, 或${name}.corp.example.`)).toBe('Loses …, 或….corp.example.');
});

it.each([
  'cp-1',
  'k8s-1-2-3',
  'k8s-1-34-9',
  'esx-1-2-3-4',
  'r12-01-02-03',
  'srv-300-400-500-600',
  'backup-2027-01-05-12-30',
  'srv000000000001',
  'i-0a1b2c3d4e5f67890',
  '2f1c9a7e-2b3d-4c5e-8f90-123456789abc',
])('keeps %s', (name) => {
  expect(hide(name)).toBe(name);
});
