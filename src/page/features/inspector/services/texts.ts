import type { TextTable } from '../../../../locales/text-table.ts';

export const texts = {
  about:
    'A service is a system that supports the cluster, such as a registry or a bastion. Quorate draws it and lists its firewall rules, but never installs it.',
  add: 'Add service',
  external: 'External service',
  name: 'Name',
  kind: { en: 'Kind', as: 'of a service' },
  otherKind: { en: 'Other', as: 'kind of service' },
  impact: 'Without it:',
  hosts: {
    label: 'Runs on',
    none: 'External: this service does not run on any host in this design, so losing one of those hosts does not affect it.',
    add: 'Add a host',
    choose: 'Choose a host',
    remove: 'Remove from {name}',
    bySetting: 'from a setting',
    count: '{count} hosts',
  },
  addresses: { label: 'Addresses', example: 'DNS name or IP' },
  links: {
    title: 'Connections',
    from: 'Used by',
    to: 'Connects to',
    none: 'e.g. nodes 443',
    assumed: 'These ports are assumed.',
    confirm: 'Confirm ports',
    reset: 'Reset connections',
    help: 'Enter the other end followed by its ports, such as “nodes 443, hosts udp/53”. The other end can be masters, workers, nodes, etcd, hosts (all cluster hosts), load-balancers, admins, users, api (without ports), another service, a subnet, or any text.',
  },
  settings: { title: 'From the settings', show: 'Edit “{name}”' },
} satisfies TextTable;
