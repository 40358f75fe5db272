import { expect, it } from 'vitest';
import { replaceAddressesInText } from './addresses-in-text.ts';

const hide = (text: string): string =>
  replaceAddressesInText(text, new Set(['api.corp.example', '10,0,0,1']), () => '…');

it.each([
  ['iLO at 172.22.9.77.', 'iLO at ….'],
  ['https://10.0.0.5:8443/ui', 'https://…:8443/ui'],
  ['10.0.0.0/24, 10.20/16 and 10.0.1.x', '…, … and …'],
  ['10.0.0.5-10.0.0.300', '…-…'],
  ['管理口10.0.0.5，网段fd00:1::/64。', '管理口…，网段…。'],
  ['[2001:db8::1]:6443, IPv6:fe80::1: down', '[…]:6443, IPv6:…: down'],
  ['2001:db8:0:0:0:0:0:1 ::ffff:10.0.0.5 fd00::1::2', '… … …'],
  ['API.corp.example:6443 and “10,0,0,1”', '…:6443 and “…”'],
])('hides the addresses in %s', (text, hidden) => {
  expect(hide(text)).toBe(hidden);
});

it.each([
  'Kubernetes 1.34.9, 1.35.x and v1.2.3.4, firmware 2.10.3.1',
  'at 12:30 or 23:59:59 on 05.01.2027, 2027-01-05T12:30:00+01:00',
  'MAC 00:1a:2b:3c:4d:5e, std::map, 99.9%, 24/7',
])('keeps %s', (text) => {
  expect(hide(text)).toBe(text);
});
