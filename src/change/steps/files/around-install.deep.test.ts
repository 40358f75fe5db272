import { expect, it } from 'vitest';
import { keepalivedConfPath } from '../../../bundle/load-balancer/keepalived.ts';
import type { SiteHost } from '../../../design/site/site.ts';
import { hostsWithVrrpChange } from './around-install.ts';

const filesWith = (...routerIds: number[]) => ({
  [keepalivedConfPath]: routerIds
    .map(
      (id, at) =>
        `vrrp_instance vip${at} {\n    virtual_router_id ${id}\n    virtual_ipaddress {\n        # Only for clients.\n        fd00::1${at}/64 dev eth0\n    }\n}\n`,
    )
    .join(''),
});

it('notices a new router ID of one of two IPv6 VIPs, whose addresses follow a comment', () => {
  const update = { at: { name: 'lb-1' } as SiteHost, old: filesWith(51, 52) };
  expect(hostsWithVrrpChange([{ ...update, wanted: filesWith(51, 52) }])).toEqual([]);
  const changed = { ...update, wanted: filesWith(53, 52) };
  expect(hostsWithVrrpChange([changed, changed])).toHaveLength(2);
});
