import { loadBalancerSettings } from '../load-balancing/load-balancer-settings.ts';
import {
  controlPlaneSchema,
  etcdMemberSchema,
  loadBalancerSchema,
  workerSchema,
} from '../schema/components.ts';
import { availabilityProperty, faultsProperty } from './places.ts';
import { propertyTable, type Property } from './property.ts';

const base = {
  name: { label: { en: 'Name' }, own: true },
  host: { label: { en: 'Runs on' }, control: 'host', own: true },
  availability: { ...availabilityProperty, label: { en: 'Software availability' } },
} satisfies Readonly<Record<string, Property>>;

export const portProperty = {
  label: { en: 'Port' },
} satisfies Property;

export const proxyChoices = {
  haproxy: { label: 'HAProxy', note: { en: 'actively checks masters' } },
  nginx: { label: 'NGINX', note: { en: 'detects a failed master only when a request fails' } },
} satisfies Property['choices'];

export const loadBalancer = propertyTable(
  loadBalancerSchema,
  {
    ...base,
    software: {
      label: { en: 'Software' },
      control: 'balancer-kind',
      choices: {
        ...proxyChoices,
        lvs: {
          label: 'LVS',
          note: { en: 'keepalived forwards the traffic, but the bundle sets up HAProxy' },
          isFound: true,
        },
        none: {
          label: { en: 'keepalived only' },
          note: { en: 'no traffic is forwarded, but the bundle sets up HAProxy' },
          isFound: true,
        },
      },
    },
    healthCheck: {
      label: { en: 'Health check' },
      choices: {
        readyz: {
          label: 'HTTPS /readyz',
          note: { en: 'removes masters that cannot reach etcd' },
        },
        tcp: {
          label: 'TCP',
          note: { en: 'only checks that the port is open' },
        },
      },
    },
    port: { ...portProperty, group: 'listening' },
    priority: {
      label: { en: 'VRRP priority' },
      help: { en: 'The running load balancer with the highest priority holds the VIP.' },
      range: [1, 254],
      own: true,
      group: 'vips',
    },
    mode: {
      label: { en: 'Mode' },
      choices: {
        tcp: { label: { en: 'TCP passthrough' } },
        http: { label: { en: 'HTTP, terminates TLS' } },
      },
      group: 'listening',
      fact: 'stated',
    },
    bindTo: {
      label: { en: 'Listens on' },
      choices: {
        any: { label: { en: 'All addresses' } },
        vip: { label: { en: 'VIP only' } },
      },
      group: 'listening',
      fact: 'stated',
    },
    nonlocalBind: {
      label: { en: 'Allow binding to a VIP held by another host' },
      help: { en: 'net.ipv4.ip_nonlocal_bind' },
      group: 'listening',
      fact: 'stated',
    },
    maxConnections: {
      label: { en: 'Max connections' },
      group: 'limits',
      fact: 'stated',
    },
    fileLimit: {
      label: { en: 'Open file limit' },
      group: 'limits',
      fact: 'stated',
    },
    idleTimeout: {
      label: { en: 'Idle timeout' },
      unit: 's',
      group: 'limits',
      fact: 'stated',
    },
    checkInterval: {
      label: { en: 'Check interval' },
      unit: 's',
      step: 0.1,
      when: { software: 'haproxy' },
      group: 'limits',
      fact: 'stated',
    },
    checkFall: {
      label: { en: 'Failed checks until down' },
      when: { software: 'haproxy' },
      group: 'limits',
      fact: 'stated',
    },
    metrics: {
      label: { en: 'Metrics for Prometheus' },
      choices: {
        off: { label: { en: 'None' } },
        loopback: { label: { en: 'Localhost only' } },
        any: { label: { en: 'All addresses' } },
      },
      group: 'listening',
      fact: 'stated',
    },
    faults: faultsProperty,
  },
  loadBalancerSettings(
    loadBalancerSchema.parse({ kind: 'load-balancer', id: 'lb', host: 'host', name: '' }),
  ),
);

const version = {
  label: { en: 'Kubernetes version' },
  help: { en: 'Leave blank to use the cluster’s version. Set this only during an upgrade.' },
  control: 'node-version',
  fact: 'stated',
} satisfies Property;

export const controlPlane = propertyTable(controlPlaneSchema, { ...base, version });
export const etcdMember = propertyTable(etcdMemberSchema, base);
export const worker = propertyTable(workerSchema, {
  ...base,
  // The form hides a worker's availability, because the API does not depend on workers.
  availability: { ...base.availability, control: 'none' },
  version,
});
