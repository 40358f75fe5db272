import type { TextTable } from '../../../locales/text-table.ts';

export const texts = {
  title: 'Assign addresses',
  text: 'Assigns free addresses from a network to hosts. You can undo this in one step.',
  cancel: 'Cancel',
  network: { en: 'Network', as: 'subnet' },
  networkHint:
    'IPv4 or IPv6, with prefix length. 10.0.1.0/24 starts at 10.0.1.10, to skip routers; 10.0.1.21/24 starts at 10.0.1.21. Used addresses and DHCP ranges are skipped.',
  byZone: 'The subnet of each host’s zone',
  replace: 'Replace existing addresses',
  hosts: '{count} {count|host|hosts} selected',
  all: 'All hosts',
  endpoints: 'VIPs that move too',
  none: 'no address',
  apply: 'Assign {count} {count|address|addresses}',
  applyNone: 'Nothing to assign',
  done: '{count} {count|address|addresses} assigned.',
} satisfies TextTable;
