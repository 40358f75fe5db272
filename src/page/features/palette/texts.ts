import type { TextTable } from '../../../locales/text-table.ts';

export const texts = {
  title: 'Drag to add',
  more: 'More',
  fewer: 'Fewer',
  add: 'Add {name}',
  explain: 'What does “{name}” mean?',
  groups: {
    places: 'Locations and notes',
    more: 'Hosts and failure domains',
    'control-plane': 'Control plane',
    endpoints: 'Endpoints and services',
  },
  items: {
    region: {
      name: 'Region',
      hint: 'Contains zones. Stretching etcd across regions adds latency to every write',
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
      hint: 'A node’s kube-apiserver, controller manager and scheduler',
    },
    etcd: { name: 'etcd member', hint: 'Stacked on a master, or external on a dedicated host' },
    note: {
      name: { en: 'Note', as: 'text' },
      hint: 'A short comment on a host, a zone or the whole design',
    },
    service: {
      name: { en: 'Service', as: 'around the cluster' },
      hint: 'A registry, bastion or other supporting service. Quorate draws it, but never installs it',
    },
    worker: { name: 'Worker', hint: 'A node that runs workloads' },
    vip: {
      name: 'API address',
      hint: 'How clients reach the API: a VIP, your own load balancer or a cloud load balancer',
    },
  },
} satisfies TextTable;
