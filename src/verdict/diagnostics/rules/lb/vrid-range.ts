import { invalidRouterId } from '../../../conditions/vips.ts';
import { references } from '../../support/references.ts';
import { unusedRouterIdFix, routerIdRange } from '../../support/router-ids.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...invalidRouterId,
  severity: 'error',
  thresholds: routerIdRange,
  title: 'Virtual router ID out of range',
  says: {
    range:
      '“{endpoint}” has virtual router ID {id}, which is outside the valid range of 1 to 255, so no host will hold the VIP.',
  },
  why: 'The ID is one byte in every VRRP advertisement. If it is out of range, keepalived drops the instance, and no host holds the VIP.',
  remedy: 'Choose an ID from 1 to 255 that no other VRRP group in the network uses.',
  field: 'virtualRouterId',
  references: [references.vrrp, 'Measured: keepalived 2.2.7 rejects ID 300'],
  fix: unusedRouterIdFix,
});
