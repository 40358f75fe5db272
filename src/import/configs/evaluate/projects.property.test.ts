import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { importFiles } from '../../../testing/imports/imported.ts';

const cluster = fc.record({
  masters: fc.integer({ min: 1, max: 5 }),
  balancers: fc.integer({ min: 1, max: 3 }),
  port: fc.constantFrom(443, 8443, 16443),
  group: fc.constantFrom('masters', 'kubernetes_control', 'brains'),
  address: fc.constantFrom(
    'ansible_host',
    'ansible_default_ipv4.address',
    'ansible_facts.eth1.ipv4.address',
  ),
  place: fc.constantFrom(
    'group_vars/all.yml',
    'group_vars/edge/main.yml',
    'roles/lb/defaults/main.yml',
  ),
  /** The variable that only the command line sets. */
  unset: fc.constantFrom('', '', 'port', 'vip'),
});

it('gives the design of a project, or says that it is incomplete', async () => {
  await fc.assert(
    fc.property(cluster, async ({ masters, balancers, port, group, address, place, unset }) => {
      const hosts = (name: string, count: number, first: number): string[] =>
        Array.from({ length: count }, (_, at) => `${name}${at} 10.0.0.${first + at}`);
      const [ofMasters, ofBalancers] = [hosts('oak', masters, 20), hosts('elm', balancers, 10)];
      const listed = (all: string[]): string => all.join('\n').replaceAll(' ', ' ansible_host=');
      const variables = Object.entries({ port, vip: '10.0.0.100' }).filter(
        ([name]) => name !== unset,
      );
      const design = await importFiles({
        'hosts.ini': `[${group}]\n${listed(ofMasters)}\n[edge]\n${listed(ofBalancers)}\n`,
        [place]: variables.map(([name, value]) => `${name}: ${value}\n`).join(''),
        'site.yml': `- hosts: edge
  roles: [lb]
- hosts: ${group}
  tasks:
  - command: kubeadm {{ 'init' if inventory_hostname == play_hosts[0] else 'join --control-plane' }}
`,
        'roles/lb/tasks/main.yml': `- template: src={{ item }}.j2 dest=/etc/{{ item }}
  loop: [haproxy.cfg, keepalived.conf]
`,
        'roles/lb/templates/haproxy.cfg.j2': `listen api
  bind *:{{ port }}
{% for host in groups.${group} %}
  server {{ host }} {{ hostvars[host].${address} }}:6443 check
{% endfor %}
`,
        'roles/lb/templates/keepalived.conf.j2': `vrrp_instance api {
  interface eth0
  virtual_router_id 51
  priority {{ 100 - play_hosts.index(inventory_hostname) }}
  virtual_ipaddress {
    {{ vip }}
  }
}
`,
      });
      expect(design).toMatchObject({ masters: ofMasters, balancers: ofBalancers, workers: [] });
      expect(design.leftOut[0]).toMatch(/^followed /);
      expect(design.leftOut.length > 1).toBe(unset !== '');
      expect(design.endpoints.includes('vip 10.0.0.100')).toBe(unset !== 'vip');
      const ports = design.topology.components.flatMap((each) =>
        each.kind === 'load-balancer' ? [each.port] : [],
      );
      expect(ports.includes(port)).toBe(unset !== 'port');
    }),
    { numRuns: 40 },
  );
});
