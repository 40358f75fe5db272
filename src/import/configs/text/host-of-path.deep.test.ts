import { expect, it } from 'vitest';
import { hostOfPath } from './host-of-path.ts';

it.each([
  ['hosts/lb-1/etc/haproxy/haproxy.cfg', 'lb-1'],
  ['lb/etc/haproxy/haproxy.cfg', 'lb'],
  ['backup/etc/keepalived/keepalived.conf', 'backup'],
  ['node02/etcd.conf', 'node02'],
  ['keepalived.lb01.cfg', 'lb01'],
  ['lb/haproxy.cfg', undefined],
  ['files/etc/haproxy/haproxy.cfg', undefined],
  ['haproxy.cfg', undefined],
])('finds the host name in %s', (file, name) => {
  expect(hostOfPath(file)?.names[0]).toBe(name);
});
