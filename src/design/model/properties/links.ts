import { forwardsLinkSchema, storesInLinkSchema } from '../topology.ts';
import { propertyTable, type Property } from './property.ts';

const ends = {
  from: { label: { en: 'From' }, control: 'none' },
  to: { label: { en: 'To' }, control: 'none' },
} satisfies Readonly<Record<string, Property>>;

export const forwards = propertyTable(forwardsLinkSchema, {
  ...ends,
  mode: {
    label: { en: 'Mode' },
    choices: {
      active: { label: { en: 'Active' } },
      standby: { label: { en: 'Standby' } },
    },
  },
});

export const storesIn = propertyTable(storesInLinkSchema, ends);
