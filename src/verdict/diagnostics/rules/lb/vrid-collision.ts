import { sharedRouterId } from '../../../conditions/vips.ts';
import { references } from '../../support/references.ts';
import { unusedRouterIdFix } from '../../support/router-ids.ts';
import { defineRule } from '../../support/rule-on.ts';

/**
 * Reports two VIPs with the same virtual router ID on one segment and in one IP family. Only a
 * warning if both use unicast and share no member, because they then never see each other's
 * advertisements.
 */
export const rule = defineRule({
  ...sharedRouterId,
  severity: 'error',
  yieldsTo: ['lb/vrid-range'],
  title: 'Duplicate virtual router ID',
  says: {
    mixed:
      '“{endpoint}” and “{first}” use virtual router ID {id} on the same segment, so their load balancers can treat each other as peers.',
    unicast:
      '“{endpoint}” and “{first}” share virtual router ID {id}. Only their unicast peer lists keep the two VRRP groups from interfering with each other.',
  },
  why: 'The ID identifies a VRRP group on its segment. Two groups with the same ID can interfere with each other, and one of them can lose its VIP.',
  remedy: 'Give every VRRP group on a segment its own ID.',
  field: 'virtualRouterId',
  references: [references.keepalivedConf, references.vrrp],
  fix: unusedRouterIdFix,
});
