import type { TextTable } from '../../../locales/text-table.ts';

export const texts = {
  locked: 'Read-only during a simulation or comparison. Exit it to edit.',
  title: 'Drag to add',
  more: 'More',
  fewer: 'Fewer',
  add: 'Add {name}',
  explain: 'What does “{name}” mean?',
  groups: {
    machines: 'Hosts and failure domains',
    'control-plane': 'Control plane',
    endpoints: 'Endpoints',
  },
  items: {
    region: {
      name: 'Region',
      hint: 'Contains zones. etcd across regions adds their latency to every write',
    },
    zone: { name: 'Zone', hint: 'A data centre or availability zone that fails as a whole' },
    rack: { name: 'Rack', hint: 'Hosts that share a cabinet' },
    hypervisor: { name: 'Hypervisor', hint: 'Virtual machines that share one physical host' },
    power: { name: 'Power domain', hint: 'Everything on one power feed' },
    switch: { name: 'Switch', hint: 'Everything behind one switch' },
    host: { name: 'Host', hint: 'A physical or virtual machine. Drop components onto it' },
    'load-balancer': {
      name: 'Load balancer',
      hint: 'HAProxy or NGINX in front of the masters, with keepalived for a VIP',
    },
    'control-plane': {
      name: 'Master',
      hint: 'kube-apiserver, controller manager and scheduler of one node',
    },
    etcd: { name: 'etcd member', hint: 'Stacked on a master’s host, external on its own host' },
    worker: { name: 'Worker', hint: 'A node that runs workloads' },
    vip: { name: 'VIP', hint: 'A virtual IP address that keepalived moves between load balancers' },
    'kube-vip': {
      name: 'kube-vip',
      hint: 'A VIP held by the masters themselves. Needs etcd quorum',
    },
    'cloud-lb': {
      name: 'Cloud load balancer',
      hint: 'The provider’s own load balancer in front of the masters',
    },
    'external-lb': {
      name: 'External load balancer',
      hint: 'Your company’s own devices in front of the masters, such as a pair of F5',
    },
    'node-proxy': {
      name: 'Proxy on each node',
      hint: 'HAProxy or NGINX on each worker, in front of all masters. Needs no VIP',
    },
    dns: {
      name: 'DNS endpoint',
      hint: 'One name for several addresses. Cached, with no health check',
    },
    direct: { name: 'Direct endpoint', hint: 'Clients connect directly to one master' },
  },
} satisfies TextTable;
