import { expect, it } from 'vitest';
import { normalizeImageRegistry } from './image-name.ts';

it.each([
  ['registry.example.com', 'registry.example.com'],
  [' https://Harbor.example.com:5000/k8s/ ', 'harbor.example.com:5000/k8s'],
  ['localhost/a_b/c--d', 'localhost/a_b/c--d'],
  ['[fd00::5]:5000/k8s', '[fd00::5]:5000/k8s'],
])('reads %s', (text, prefix) => {
  expect(normalizeImageRegistry(text)).toBe(prefix);
});

it.each([
  '',
  'harbor',
  'harbor/k8s',
  'http://registry.example.com',
  'registry.example.com/k8s:v1',
  'registry.example.com//k8s',
  'registry.example.com/K8s',
  'registry.example.com/$(reboot)',
  'registry.example.com"; reboot #',
  'registry.example.com\nx: y',
  '主机.example.com',
])('refuses %j', (text) => {
  expect(normalizeImageRegistry(text)).toBeUndefined();
});
