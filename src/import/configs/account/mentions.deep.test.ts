import { expect, it } from 'vitest';
import { addressesIn } from './mentions.ts';

it('takes the addresses below virtual_ipaddress for VIPs', () => {
  expect(addressesIn(['virtual_ipaddress {', '  10.0.0.9/24'])).toMatchObject([{ use: 'vip' }]);
});
